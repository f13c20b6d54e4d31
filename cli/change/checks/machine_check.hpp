// SPDX-License-Identifier: Apache-2.0
// Checks a resource on both machines before it is committed: whether its agent can be run, whether its address
// fits and is free, whether its service would start.
#pragma once

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "core/model/config.hpp"

namespace duet::cli {

/// E21, E22, E23, and an agent that a node would refuse to run; a warning if the other node lacks it. `before`: the
/// resource as it is, when it is changed; what stays the same is not asked about. Nothing is found where duet-admind
/// does not answer within 2 s, and nothing is asked with -f, --force or --skip-check=address, service or agent. With
/// --disabled only the agent is checked, which is still needed for the probe.
/// A target that would leave units running is refused, unless they are resources in `asked`, or else in the view.
[[nodiscard]] Outcome<void> check_on_machines(Shell& shell, const Invocation& call, const ClusterView& view,
                                              const Primitive& wanted, const Primitive* before,
                                              const ClusterConfig* asked = nullptr);

}  // namespace duet::cli
