// SPDX-License-Identifier: Apache-2.0
// See secret_input.hpp.
#include "cli/shell/secret_input.hpp"

#include "cli/shell/files.hpp"
#include "cli/shell/secret_parameters.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

/// An empty line is what a failed command leaves behind, and an empty value would remove the stored secret.
Outcome<std::string> secret_in(Shell& shell, std::string_view name, std::string_view text, const std::string& source) {
  if (constexpr std::string_view mark = "\uFEFF"; text.starts_with(mark)) text.remove_prefix(mark.size());
  text = text.substr(0, text.find_first_of("\r\n"));
  DUET_TRY(check_storable(name, text));
  if (text.find_first_not_of(" \t") != std::string_view::npos) return std::string{text};
  const std::string what = formatted("no {} was given: {} is empty", name, source);
  if (!shell.force) {
    return failure({.code = Exit::data,
                    .what = what,
                    .fix = "check what was to write it; to remove a stored secret, put nothing after the ="});
  }
  shell.warn("--force overrides: " + what);
  return std::string{text};
}

}  // namespace

std::string literal_secret(Shell& shell, const std::string& typed, std::string_view forms) {
  shell.warn("other users of this machine can see a secret that is given as an argument", forms);
  return typed;
}

Outcome<std::string> read_secret(Shell& shell, std::string_view prompt, const std::string& typed, std::string forms) {
  // A file is no command line. For "-", `apply` looks for the stored secret first.
  if (shell.draft != nullptr && !typed.starts_with('@')) return typed;
  if (shell.draft != nullptr && shell.draft->is_without_cluster) return "-";
  if (typed == "-") {
    const bool asks = shell.machine().input_is_terminal;
    if (asks) shell.note(formatted("{}: ", prompt));
    const auto line = shell.machine().read_line(true);
    if (asks) shell.note("\n");
    if (!line) return failure({.code = Exit::failed, .what = formatted("no {} on standard input", prompt)});
    return secret_in(shell, prompt, *line, "the line on standard input");
  }
  if (typed.starts_with('@')) {
    const auto text = DUET_TRY(read_small_file(typed.substr(1)));
    return secret_in(shell, prompt, text, formatted("the first line of '{}'", escape_line(typed.substr(1), 200)));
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
    auto secret = DUET_TRY(read_secret(shell, name, value, formatted("{0}=@/root/fence.pw  or  {0}=-", name)));
    DUET_TRY(check_storable(name, secret));  // a literal one, also in a dry run
    value = std::move(secret);
  }
  return {};
}

}  // namespace duet::cli
