// SPDX-License-Identifier: Apache-2.0
// What every change of the configuration is checked for before it is sent, whichever command makes it.
#pragma once

#include "cli/change/guard/guard.hpp"

namespace duet::cli {

/// Refuses values that cannot be read (64) and two resources for one thing (E29), and warns of options without effect.
/// Only what `after` adds counts: a flaw that is stored already blocks no other change.
[[nodiscard]] Outcome<void> review_change(Shell& shell, const Invocation& call, const ClusterConfig& before,
                                          const ClusterConfig& after);

/// Prints warning W01.
void warn_of_disabled_fencing(Shell& shell, const ClusterConfig& config);

}  // namespace duet::cli
