// SPDX-License-Identifier: Apache-2.0
// Gathers what the forecast of a command needs to know from the nodes and the agents.
#pragma once

#include "cli/forecast/outlook.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Enough for the slowest test that is allowed, after an examination that was under way.
inline constexpr Duration thorough_renewal = 25s;

/// Has both nodes recheck their readiness. Afterwards shell.view() has the newest reports. Returns false if a node has
/// not finished. The usual limit is longer than haproxy needs to test a large configuration.
[[nodiscard]] bool renew_readiness(Shell& shell, const Invocation& call, Duration limit = 5s);

/// foresee() with what the nodes and the agents say now, and with their objections. It may renew shell.view().
[[nodiscard]] Outcome<Outlook> examine(Shell& shell, const Invocation& call, const Proposal& proposal);

}  // namespace duet::cli
