// SPDX-License-Identifier: Apache-2.0
// `cluster take-over` and `cluster hand-back` on machines that have keepalived (duet-keepalived(7)).
#pragma once

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Whether the two commands are about keepalived on this machine, and not about Pacemaker.
[[nodiscard]] bool replaces_keepalived(Shell& shell);

[[nodiscard]] Outcome<Exit> take_over_keepalived(Shell& shell, const Invocation& call);
[[nodiscard]] Outcome<Exit> hand_back_to_keepalived(Shell& shell, const Invocation& call);

}  // namespace duet::cli
