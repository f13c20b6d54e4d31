// SPDX-License-Identifier: Apache-2.0
// Tries a new or changed service check against the running service. A mistyped one would have that service restarted.
#pragma once

#include "cli/change/forecast/outlook.hpp"
#include "cli/change/guard/guard.hpp"

namespace duet::cli {

/// Before the commit: an objection for each check that fails on this node. A check can be tried only where its resource
/// runs, so with --safe or --dry-run it is also an objection that the resource runs elsewhere.
[[nodiscard]] Objections try_changed_checks(Shell& shell, const Invocation& call, const ClusterView& view,
                                            const ClusterConfig& after);

/// After the commit: awaits the first attempts of the checks that could not be tried here, and warns of a failure.
void watch_changed_checks(Shell& shell, const ClusterView& before, const ClusterConfig& after);

}  // namespace duet::cli
