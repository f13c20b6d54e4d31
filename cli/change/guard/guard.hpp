// SPDX-License-Identifier: Apache-2.0
// The only place where --force, --yes, --safe, --no-strict, --skip-check and --dry-run decide about an objection.
#pragma once

#include <string_view>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/objection.hpp"

namespace duet::cli {

/// Prints the warnings and what --force overrides, asks the questions, and returns the refusal. A dry run in text goes
/// on after a refusal with 107, so that it shows its preview, and ends with Shell::held_refusal.
[[nodiscard]] Outcome<void> judge(Shell& shell, const Invocation& call, const Objections& objections);

/// Whether judge() would refuse the command for such an objection. For work that duet-admind judges on its way.
[[nodiscard]] bool would_refuse(const Shell& shell, const Invocation& call, Check check, Weight weight);

/// Whether the options skip this check. A check that asks the nodes or an agent need not run then.
[[nodiscard]] bool is_skipped(const Invocation& call, Check check);

/// Error 64 if --skip-check names no check.
[[nodiscard]] Outcome<void> need_known_checks(const Invocation& call);

/// judge() of one question. On a terminal the administrator types `answer`.
[[nodiscard]] Outcome<void> confirm(Shell& shell, const Invocation& call, std::string_view what,
                                    std::string_view answer);

}  // namespace duet::cli
