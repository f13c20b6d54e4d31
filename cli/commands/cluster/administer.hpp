// SPDX-License-Identifier: Apache-2.0
// Orders to duet-admind and what is told of them: one place for its lines, the errors of single nodes, JSON results.
#pragma once

#include <functional>
#include <string>

#include "cli/grammar/parse.hpp"
#include "cli/shell/setup_failure.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

void print_progress(Shell& shell, const SetupProgress& line);

/// Sends one request and prints the lines of duet-admind as they come, on standard output as pcs does. `idle` is called
/// some times a second until the result is there. Any error, of the whole or of a single node, is the failure.
[[nodiscard]] Outcome<SetupResult> order(Shell& shell, SetupRequestBody body, const std::function<void()>& idle = {});

/// The same, but with errors in the result: for commands that go on after some of them.
[[nodiscard]] Outcome<SetupResult> order_anyway(Shell& shell, SetupRequestBody body,
                                                const std::function<void()>& idle = {});
/// The failure that a result stands for; nullopt if all went well.
[[nodiscard]] std::optional<Failure> failure_of(const SetupResult& result);

/// Ends a command that has made its orders: prints the result object if JSON was asked for.
[[nodiscard]] Outcome<Exit> ordered(Shell& shell, const SetupResult& result);
/// --dry-run: what would be done, a line each, and that it was not.
[[nodiscard]] Outcome<Exit> only_shown(Shell& shell, const std::string& preview);

/// order() and ordered().
[[nodiscard]] Outcome<Exit> carry_out(Shell& shell, SetupRequestBody body);

}  // namespace duet::cli
