// SPDX-License-Identifier: Apache-2.0
// The way from Duet back to Pacemaker, for `cluster hand-back` and for a takeover that has failed.
#pragma once

#include <vector>

#include "cli/commands/pacemaker/handover.hpp"
#include "cli/grammar/parse.hpp"

namespace duet::cli {

/// Commits maintenance-mode. Error: also if it has only taken effect on this node.
[[nodiscard]] Outcome<void> set_maintenance(Shell& shell, const Invocation& call, bool wanted);

/// Waits for an order that an interrupted command has left in progress. No nodes: all.
[[nodiscard]] Outcome<void> control_managers(Shell& shell, ClusterVerb verb,
                                             const std::vector<std::string>& nodes = {});

/// Whether duetd has run on this node since Pacemaker was last stopped.
[[nodiscard]] bool has_duet_state(Shell& shell);

/// From any step of either direction, and with the resources left running.
[[nodiscard]] Outcome<void> return_to_pacemaker(Shell& shell, const Invocation& call);

}  // namespace duet::cli
