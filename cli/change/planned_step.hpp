// SPDX-License-Identifier: Apache-2.0
// Checks before a standby, a move or a cluster stop whether it would leave a service without a ready node.
#pragma once

#include <functional>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Has both nodes recheck their readiness, and waits a few seconds. Afterwards shell.view() has the newest reports.
/// Returns false if a node has not finished. Does nothing if the peer's version has no readiness checks.
[[nodiscard]] bool renew_readiness(Shell& shell, const Invocation& call);

/// Turns the present configuration and state into those right after the step.
using PlannedStep = std::function<void(ClusterConfig&, ClusterState&)>;

/// If there are any: prompts on a terminal, fails with 107 under --safe, else warns. A dry run only warns.
[[nodiscard]] Outcome<void> raise_objections(Shell& shell, const Invocation& call,
                                             const std::vector<std::string>& objections);

/// Raises objections if `step` endangers a service.
/// `means_to_stop`: the administrator has named all nodes, so only --safe objects to a service that stops.
[[nodiscard]] Outcome<void> guard_planned_step(Shell& shell, const Invocation& call, const PlannedStep& step,
                                               bool means_to_stop = false);

/// guard_planned_step() for nodes that leave the cluster.
[[nodiscard]] Outcome<void> guard_leave(Shell& shell, const Invocation& call, const std::vector<NodeId>& leaving);
/// Unmanaged resources outlast a leave of their node, but not its loss.
enum class NodeEnd { leave, loss };
/// For a command that takes `nodes` away by force. It is for emergencies, so only --safe waits for the checks.
[[nodiscard]] Outcome<void> guard_forced_leave(Shell& shell, const Invocation& call, NodeEnd end,
                                               const std::vector<std::string>& nodes, bool all = false);

/// Whether a warning becomes a question: a person is at the terminal, and no option has answered it.
[[nodiscard]] bool can_ask(Shell& shell, const Invocation& call);
/// Fails with 107 unless the answer is "yes".
[[nodiscard]] Outcome<void> ask_to_continue(Shell& shell);

/// Call after --wait: a standby or ban reaches its goal even if the service could not start on the other node.
void warn_of_failed_services(Shell& shell);

}  // namespace duet::cli
