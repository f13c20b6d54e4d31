// SPDX-License-Identifier: Apache-2.0
// ReadinessWatch: repeats the examination of this node in a thread of its own, so that nothing waits for it.
#pragma once

#include <functional>
#include <memory>
#include <optional>

#include "core/message/exec.hpp"
#include "daemon/execd/common/last_starts.hpp"
#include "daemon/execd/common/planned_moves.hpp"
#include "daemon/execd/common/settings.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

class ReadinessWatch {
 public:
  using Report = std::function<void(const std::optional<Readiness>&)>;
  using CorosyncReport = std::function<void(bool is_rejected)>;  ///< whether corosync's test rejects its files
  /// `loop`, `settings` and `starts` must outlive the watch.
  ReadinessWatch(Loop& loop, const Settings& settings, const LastStarts& starts, Report report,
                 CorosyncReport corosync);

  void set(ExamineReadiness order);
  /// Examines the node now, because a file has changed.
  void renew();
  /// Reports at once which addresses could not start here any more. The peer moves its addresses by that.
  void link_lost();
  /// Delays the routine examination. It opens the listed files, which a trial would take for the service's reading.
  void postpone();
  /// The enabled resources; none while duetd is away.
  [[nodiscard]] std::vector<ReadinessSubject> subjects() const;
  /// Whether the other node is in the cluster; only reliable while this one has rolled-out files.
  [[nodiscard]] bool has_peer() const { return order_ && order_->peer; }
  /// The listed files as the other node has last reported them.
  [[nodiscard]] const std::vector<FileDigest>& peer_files() const { return peer_files_; }
  /// The cgroups of the services that agents have started here.
  [[nodiscard]] std::map<ObjectId, std::string> agent_cgroups() const;
  /// Call when duetd has disconnected; it repeats its request when it returns.
  void clear();
  /// A start invalidates the running examination, which could report the resource's own port as taken.
  void operation_began(const RunAgent& order);
  void operation_ended(const RunAgent& order, const OpOutcome& outcome);
  [[nodiscard]] const PlannedMoves& moves() const { return moves_; }

 private:
  struct Progress;
  void begin();
  void end(Readiness found, bool is_corosync_rejected);
  void report_hang();

  Loop& loop_;
  const Settings& settings_;
  const LastStarts& starts_;
  Report report_;
  CorosyncReport report_corosync_;
  std::optional<ExamineReadiness> order_;
  Readiness last_;                      ///< the last report
  std::shared_ptr<Progress> progress_;  ///< set while an examination runs
  bool is_outdated_ = false;            ///< the running examination must be repeated
  bool is_postponed_ = false;
  std::vector<FileDigest> peer_files_;
  PlannedMoves moves_;
  Instant began_;
  Timer next_;
  Timer hang_;
};

}  // namespace duet::execd
