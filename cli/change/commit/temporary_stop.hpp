// SPDX-License-Identifier: Apache-2.0
// TemporaryStop: disables resources for the rest of a command, and enables them again if that fails or is interrupted.
// If the command dies, the cluster does so (core/model/config/temporary_stop.hpp).
#pragma once

#include "cli/change/change.hpp"
#include "cli/shell/interrupt.hpp"

namespace duet::cli {

/// The change that disables all of `ids`, even stopped ones: those may only be waiting for another resource to stop.
/// With `only_on` the change bans them from that node instead, which stops one instance of a clone.
[[nodiscard]] Change disabling(Shell& shell, const ClusterView& view, const std::vector<ObjectId>& ids,
                               std::optional<NodeId> only_on = {});

class TemporaryStop {
 public:
  TemporaryStop(Shell& shell, const Invocation& call, const ClusterView& view, const std::vector<ObjectId>& ids,
                std::optional<NodeId> only_on = {});

  /// Disables the resources, waits until they have stopped, and returns the commit. After a failure, call give_up().
  [[nodiscard]] Outcome<ConfigPosition> stop(const std::optional<ConfigPosition>& based_on);
  /// Restores the target-role of the resources that still exist. An error names the command to do so manually.
  [[nodiscard]] Outcome<AdminReply> resume();
  /// Calls resume() if a resource may have been disabled. Returns `why`, extended with the state of the resources.
  [[nodiscard]] std::unexpected<Failure> give_up(Failure why);

 private:
  [[nodiscard]] Outcome<AdminReply> take_back();

  Shell& shell_;
  const Invocation& call_;
  const ClusterConfig before_;
  const std::vector<ObjectId> ids_;
  const Change disabling_;
  std::string_view certainty_;  ///< whether a resource "is" or "may be" disabled; empty if nothing was changed
  HeldInterrupt interrupt_;
};

}  // namespace duet::cli
