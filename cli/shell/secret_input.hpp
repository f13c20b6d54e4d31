// SPDX-License-Identifier: Apache-2.0
// Reading secrets from a prompt, standard input or a file.
#pragma once

#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Takes a secret from the arguments, with a warning that names the safer `forms`.
[[nodiscard]] std::string literal_secret(Shell& shell, const std::string& typed, std::string_view forms);
/// Reads the secret for `-` (a prompt, or a line of standard input) or `@FILE` (its first line). A literal secret is
/// refused (E28) unless the program is called as pcs; `forms` names the safe alternatives. Error 65: the line is
/// empty (unless --force), or see check_storable(). A byte order mark and a CR are not part of it.
[[nodiscard]] Outcome<std::string> read_secret(Shell& shell, std::string_view prompt, const std::string& typed,
                                               std::string forms);
/// Reads `passwd=@FILE` and `passwd=-`; refuses a secret that stands in the arguments (E28).
[[nodiscard]] Outcome<void> read_secrets(Shell& shell, Attributes& parameters);

}  // namespace duet::cli
