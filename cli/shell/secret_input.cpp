// SPDX-License-Identifier: Apache-2.0
// See secret_input.hpp.
#include "cli/shell/secret_input.hpp"

#include <fmt/core.h>

#include "cli/shell/files.hpp"
#include "core/agentapi/secrets.hpp"

namespace duet::cli {

std::string literal_secret(Shell& shell, const std::string& typed, std::string_view forms) {
  shell.warn("other users of this machine can see a secret that is given as an argument", forms);
  return typed;
}

Outcome<std::string> read_secret(Shell& shell, std::string_view prompt, const std::string& typed, std::string forms) {
  // A file is no command line. For "-", `apply` looks for the stored secret first.
  if (shell.draft != nullptr && !typed.starts_with('@')) return typed;
  if (typed == "-") {
    const bool asks = shell.machine().input_is_terminal;
    if (asks) shell.note(fmt::format("{}: ", prompt));
    auto line = shell.machine().read_line(true);
    if (asks) shell.note("\n");
    if (!line) return failure({.code = Exit::failed, .what = fmt::format("no {} on standard input", prompt)});
    return std::move(*line);
  }
  if (typed.starts_with('@')) {
    auto text = read_small_file(typed.substr(1));
    if (!text) return std::unexpected(text.error());
    return text->substr(0, text->find_first_of("\r\n"));
  }
  if (shell.machine().as_pcs) return literal_secret(shell, typed, forms);
  return failure({.code = Exit::failed,
                  .id = "E28",
                  .what = "secrets are not taken from the command line",
                  .why = "other users can see a program's arguments, and the shell saves them in its history",
                  .fix = std::move(forms)});
}

Outcome<void> read_secrets(Shell& shell, Attributes& parameters) {
  for (auto& [name, value] : parameters) {
    if (!is_secret(name) || value.empty()) continue;
    auto secret = read_secret(shell, name, value, fmt::format("{0}=@/root/fence.pw  or  {0}=-", name));
    if (!secret) return std::unexpected(secret.error());
    value = std::move(*secret);
  }
  return {};
}

}  // namespace duet::cli
