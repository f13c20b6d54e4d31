// SPDX-License-Identifier: Apache-2.0
// Batch: one process of Duet's address agent that carries out many operations (core/agentapi/ocf_batch.hpp). It has a
// place of its own, which names the places of those operations, so that the next duet-execd can take it over.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daemon/execd/runs/places.hpp"
#include "daemon/execd/runs/supervised.hpp"

namespace duet::execd {

class Batch {
 public:
  static constexpr char place_kind = 'b';
  struct Member {
    std::uint64_t run = 0;
    std::string place;  ///< the name of the operation's place
  };
  struct Hooks {
    /// A member has its own result. None: it was skipped, because the operation that it follows has failed.
    std::function<void(const Member&, std::optional<RunResult>)> reported;
    /// The process has ended, and these members have no result. The second argument is empty if duet-run's was lost.
    std::function<void(const std::vector<Member>&, const std::optional<RunResult>&)> ended;
  };

  /// `place` must be new. The hooks are called from the loop.
  Batch(Loop& loop, Places& places, Place place, Hooks hooks);

  /// `command` is that of any member; `calls` has their environments. Errors: storage, backend.
  [[nodiscard]] Result<void> start(const std::string& supervisor, AgentCommand command, std::vector<Member> members,
                                   std::string calls);
  /// Takes over what a former process of duet-execd has left in the place.
  void adopt();
  /// Has the process killed; `ended` follows.
  void cancel() {
    if (process_) process_->cancel();
  }

  [[nodiscard]] const Place& place() const { return place_; }
  [[nodiscard]] const std::vector<Member>& members() const { return members_; }

 private:
  void read_results();
  void finish(const std::optional<RunResult>& result);
  void end(const std::optional<RunResult>& result);

  Loop& loop_;
  Places& places_;
  Place place_;
  Hooks hooks_;
  std::vector<Member> members_;
  std::vector<bool> is_reported_;
  std::unique_ptr<Supervised> process_;
  Instant began_;
  Timer next_look_;
};

}  // namespace duet::execd
