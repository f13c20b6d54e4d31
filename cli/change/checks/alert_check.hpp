// SPDX-License-Identifier: Apache-2.0
// What an alert is checked for before it is created or changed, by its own command or with a whole configuration.
#pragma once

#include <string>
#include <string_view>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Refuses a new agent that a node could not run, unless --skip-check=agent, --force or -f is given. Warns of a node
/// that could not be asked, and of a webhook without TLS. What the alert had before is not checked again.
[[nodiscard]] Outcome<void> check_alert(Shell& shell, const Invocation& call, const ClusterView& view,
                                        const Alert& wanted);

/// Exit 105. `kind` is "alert", "recipient" or both.
[[nodiscard]] tl::unexpected<Failure> no_such_alert(const ClusterConfig& config, std::string_view kind,
                                                    const std::string& id);

}  // namespace duet::cli
