// SPDX-License-Identifier: Apache-2.0
// A file of commands as a configuration. Each line goes through the grammar and the handler of its command, but changes
// only a draft. The draft begins without what the file makes, so the file means the same each time it is applied.
#pragma once

#include <string_view>

#include "cli/change/declared/declared.hpp"

namespace duet::cli {

/// declared_config() of the commands in `text`. Without `prune` they may also name the resources and fence devices of
/// `now`. Fills Shell::forced. Error 65, with the line where there is one.
[[nodiscard]] Outcome<Declared> declared_by_commands(Shell& shell, const ClusterConfig& now, std::string_view text,
                                                     bool prune, const SecretSource& ask);

/// The same with `prune`, for an empty pair whose nodes have the names that the file uses. The shell is connected to
/// that pair. No secret is read, no agent must be installed, and the result is not validated.
[[nodiscard]] Outcome<Declared> declared_without_cluster(Shell& shell, std::string_view text);

}  // namespace duet::cli
