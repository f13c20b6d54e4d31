// SPDX-License-Identifier: Apache-2.0
// See declared_file.hpp.
#include "cli/commands/configuration/declared_file.hpp"

#include "cli/commands/configuration/command_file.hpp"
#include "cli/formats/other_formats.hpp"

namespace duet::cli {

Outcome<Declared> declared_file(Shell& shell, const ClusterConfig& now, const std::string& path, bool prune,
                                const SecretSource& ask) {
  auto text = text_of_file(path);
  if (!text) {
    // The usual advice is for commands that edit a file. One that is too large has a reason, and its own advice.
    if (text.error().why.empty()) text.error().fix = "name a file of commands; to make one: duet export cmd >FILE";
    return std::unexpected(text.error());
  }
  if (may_be_commands(*text)) {
    auto declared = declared_by_commands(shell, now, *text, prune, ask);
    return declared ? std::move(declared) : in_file(path, declared.error());
  }
  auto file = DUET_TRY(parse_config_file(path, *text, config_context(shell, now.nodes), without_operating_state(now)));
  return declared_config(shell, now, std::move(file.config), prune);
}

}  // namespace duet::cli
