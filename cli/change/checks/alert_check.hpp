// SPDX-License-Identifier: Apache-2.0
// What an alert is checked for before it is created or changed, by its own command or with a whole configuration.
#pragma once

#include "cli/change/guard/guard.hpp"

namespace duet::cli {

/// Objects to a new agent that a node could not run. Warns of a node that could not be asked, and of a webhook without
/// TLS. What the alert had before is not checked again, and nothing is checked with -f.
[[nodiscard]] Objections check_alert(Shell& shell, const Invocation& call, const ClusterView& view,
                                     const Alert& wanted);

/// Refuses a new or changed webhook that would send a credential over plain HTTP to another machine. Nothing skips it.
[[nodiscard]] Outcome<void> check_webhook_tokens(const ClusterConfig& before, const ClusterConfig& after);

}  // namespace duet::cli
