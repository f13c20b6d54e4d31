// SPDX-License-Identifier: Apache-2.0
// Returns control from Duet to Pacemaker, for `cluster hand-back` and after a failed takeover.
#pragma once

#include <functional>
#include <vector>

#include "cli/commands/pacemaker/handover.hpp"
#include "cli/grammar/parse.hpp"

namespace duet::cli {

/// Commits maintenance-mode. Also fails if the change has taken effect only on this node.
[[nodiscard]] Outcome<void> set_maintenance(Shell& shell, const Invocation& call, bool wanted);

/// Applies `verb` to `nodes` (empty: all). First waits for any request that an interrupted command left in progress.
[[nodiscard]] Outcome<void> control_managers(Shell& shell, ClusterVerb verb,
                                             const std::vector<std::string>& nodes = {});

/// Whether duetd has run on this node since Pacemaker was last stopped.
[[nodiscard]] bool has_duet_state(Shell& shell);

/// Goes back to `manager` after a takeover has `failed`, and adds how that went. `danger` is what holds if that fails
/// too.
[[nodiscard]] Failure undo_takeover(Shell& shell, Failure failed, std::string_view manager, std::string_view danger,
                                    const std::function<Outcome<void>()>& go_back);

/// Returns control to Pacemaker from any step of a takeover or hand-back. The resources keep running.
[[nodiscard]] Outcome<void> return_to_pacemaker(Shell& shell, const Invocation& call);

}  // namespace duet::cli
