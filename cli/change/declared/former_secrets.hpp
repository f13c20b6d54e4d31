// SPDX-License-Identifier: Apache-2.0
// Brings back the secrets to which a backup or an old commit refers.
#pragma once

#include <string>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Makes sure that the nodes have each secret of `asked`. One that they have dropped is taken from the backup's
/// `cluster/duet-secrets` beside `file`, if there is a file. Failing that, the parameter keeps the secret that it has
/// `now`, with a warning. A dry run stores nothing. Error 65: there is none either.
[[nodiscard]] Outcome<void> recover_secrets(Shell& shell, const Invocation& call, const ClusterConfig& now,
                                            const std::string& file, ClusterConfig& asked);

}  // namespace duet::cli
