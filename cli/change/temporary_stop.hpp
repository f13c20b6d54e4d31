// SPDX-License-Identifier: Apache-2.0
// TemporaryStop: disables resources for the rest of a command, and enables them again if that fails or is interrupted.
// If the command dies, the cluster does so (core/model/temporary_stop.hpp).
#pragma once

#include "cli/change/change.hpp"
#include "cli/shell/interrupt.hpp"

namespace duet::cli {

/// The change that disables all of them: one that is stopped may only be waiting for the stop of another.
/// With `only_on` it bans them from that node instead, which stops one instance of a clone.
[[nodiscard]] Change disabling(Shell& shell, const ClusterView& view, const std::vector<ObjectId>& ids,
                               std::optional<NodeId> only_on = {});

class TemporaryStop {
 public:
  TemporaryStop(Shell& shell, const Invocation& call, const ClusterView& view, const std::vector<ObjectId>& ids,
                std::optional<NodeId> only_on = {});

  /// Waits until they have stopped, and returns the commit that disabled them. After a failure, call give_up().
  [[nodiscard]] Outcome<ConfigPosition> stop(const std::optional<ConfigPosition>& based_on);
  /// Gives those that still exist the target-role that they had. Its failure names the command that does so.
  [[nodiscard]] Outcome<AdminReply> resume();
  /// resume() if anything may have been disabled; returns `why` with what became of them.
  [[nodiscard]] tl::unexpected<Failure> give_up(Failure why);

 private:
  [[nodiscard]] Outcome<AdminReply> take_back();

  Shell& shell_;
  const Invocation& call_;
  const ClusterConfig before_;
  const std::vector<ObjectId> ids_;
  const Change disabling_;
  std::string_view certainty_;  ///< that they are disabled: "is", "may be", or empty if nothing was changed
  HeldInterrupt interrupt_;
};

}  // namespace duet::cli
