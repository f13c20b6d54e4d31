// SPDX-License-Identifier: Apache-2.0
// Pairing, for the commands that do more than that, too.
#pragma once

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Makes the hosts of the arguments known to this machine and it to them, by `--token` or by a password that is asked
/// for. Those that are known already are told so and need neither.
/// `code_consents`: if root pairs by a code, that is root's consent to roll-outs on this node.
[[nodiscard]] Outcome<SetupResult> pair_hosts(Shell& shell, const Invocation& call, bool code_consents = false);

}  // namespace duet::cli
