// SPDX-License-Identifier: Apache-2.0
// A standby, a move or a stop of the cluster says first if it would leave a service without a ready node.
#pragma once

#include <functional>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Has both nodes examine their readiness, and waits a few seconds for them. Afterwards shell.view() has the newest
/// reports. False: a node has not finished. Beside a version that examines nothing, it does nothing.
[[nodiscard]] bool renew_readiness(Shell& shell, const Invocation& call);

/// Turns the present configuration and state into those right after the step.
using PlannedStep = std::function<void(ClusterConfig&, ClusterState&)>;

/// On a terminal it asks, with --safe it fails with 107, and otherwise it warns. A dry run only warns.
/// `means_to_stop`: the administrator has named all nodes, so only --safe objects to a service that stops.
[[nodiscard]] Outcome<void> guard_planned_step(Shell& shell, const Invocation& call, const PlannedStep& step,
                                               bool means_to_stop = false);

/// For the end of --wait. A standby or ban has reached its goal even if the service could not start on the other node.
void warn_of_failed_services(Shell& shell);

}  // namespace duet::cli
