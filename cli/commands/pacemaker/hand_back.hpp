// SPDX-License-Identifier: Apache-2.0
// The way from Duet back to Pacemaker, for `cluster hand-back` and for a takeover that has failed.
#pragma once

#include <vector>

#include "cli/commands/pacemaker/pacemaker.hpp"
#include "cli/grammar/parse.hpp"

namespace duet::cli {

/// Commits maintenance-mode. Error: also if it has only taken effect on this node.
[[nodiscard]] Outcome<void> set_maintenance(Shell& shell, const Invocation& call, bool wanted);

/// Stops duetd on both nodes, and leaves the resources running.
[[nodiscard]] Outcome<void> retire_duetd(Shell& shell, const Invocation& call);

/// Starts Pacemaker on both nodes, gives it the `values`, and lets it manage again. duetd must not run on either.
/// Where one of the `managers` was enabled at boot, Pacemaker is.
[[nodiscard]] Outcome<void> restore_pacemaker(Shell& shell, const std::vector<Managers>& managers,
                                              const std::vector<AgentValue>& values);

/// The attributes that agents have written, without Pacemaker's own.
[[nodiscard]] std::vector<AgentValue> agent_values(const ClusterView& view);

}  // namespace duet::cli
