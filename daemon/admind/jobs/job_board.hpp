// SPDX-License-Identifier: Apache-2.0
// JobBoard: the planned jobs of both nodes, of which only one may run (docs/internals/adr/0050-planned-work.md).
//
// A node notes its own job first, and then reads the other node's list. Of two jobs that begin together, at least one
// therefore sees the other.
#pragma once

#include <mutex>

#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/common/nodes.hpp"

namespace duet::admind {

/// Any thread may call a JobBoard.
class JobBoard {
 public:
  struct Hooks {
    std::function<Instant()> now;
    std::function<Result<void>(const JobList&)> tell_duetd;
  };
  /// An own job that was running when the last duet-admind ended counts as interrupted.
  JobBoard(Memory& memory, Hooks hooks);

  /// Errors: busy, which names the other job; refused beside a node below the floor; those of the way to the other
  /// node.
  [[nodiscard]] Result<JobList> control(Nodes& nodes, const ControlJob& request);
  /// Takes the other node's list, and returns this node's.
  [[nodiscard]] JobList exchange(const JobList& theirs);
  /// Error: busy while this node runs a job of another kind.
  [[nodiscard]] Result<void> check_step(PlannedJob::Kind kind) const;
  [[nodiscard]] std::optional<KeptJob> newest(PlannedJob::Kind kind) const;

  /// While this is true, keep_up() is due every second. It does not block.
  [[nodiscard]] bool has_work() const;
  /// Lets jobs expire, and tells the other node and duetd how things stand.
  void keep_up(Nodes& nodes);

 private:
  [[nodiscard]] Result<void> check(Nodes& nodes, const std::string& id);
  [[nodiscard]] Result<PlannedJob> begin(Nodes& nodes, PlannedJob job, Duration limit);
  [[nodiscard]] Result<void> contend(Nodes& nodes, const std::string& id);
  void end(const PlannedJob& outcome);
  /// Returns the other node's list.
  [[nodiscard]] Result<JobList> share(Nodes& nodes);
  /// Writes to the disk and to duetd. A failure of either stops no job.
  void publish();

  // These need mutex_.
  [[nodiscard]] KeptJob* find(const std::string& id, bool is_own);
  [[nodiscard]] JobList own_jobs() const;
  void take_copy(const PlannedJob& job);
  void close(KeptJob& kept, PlannedJob::State state, std::optional<Error> error);
  void expire();
  void trim();

  Memory& memory_;
  Hooks hooks_;
  std::mutex sharing_;         ///< so that no list overtakes a newer one
  std::mutex publishing_;      ///< likewise
  mutable std::mutex mutex_;   ///< of what follows; never held for long
  std::vector<KeptJob> jobs_;  ///< oldest first
  Instant own_deadline_;
  Instant copy_deadline_;
  bool is_shared_ = false;
  bool is_saved_ = true;
};

/// Runs `work` as a job of this node, and records its result.
[[nodiscard]] SetupResult run_as_job(Nodes& nodes, PlannedJob job, const std::function<SetupResult()>& work);
/// Runs `work` without a record of its own, unless a job with another id than `id` is running.
[[nodiscard]] SetupResult run_within_job(Nodes& nodes, const std::string& id, const std::function<SetupResult()>& work);

}  // namespace duet::admind
