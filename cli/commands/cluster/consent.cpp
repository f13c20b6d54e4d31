// SPDX-License-Identifier: Apache-2.0
// consent, consent give, consent withdraw: where roll-outs may write on this node. Root writes that file itself, so no
// request to a daemon can widen it.
#include "cli/commands/cluster/consent.hpp"

#include <algorithm>
#include <filesystem>

#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "platform/listed/consent.hpp"
#include "platform/listed/list.hpp"

namespace duet::cli {

namespace {

constexpr const char* consent_risk = "This lets the other node run code as root here.";

bool may_consent(Shell& shell) {
  return shell.machine().root && shell.machine().file_root;
}

std::string etc_of(Shell& shell) {
  return shell.machine().file_root.value_or("") + "/etc";
}

void warn_of_no_consent(Shell& shell, const Error& error) {
  shell.warn("the consent to roll-outs was not recorded: " + error.what, "duet consent give");
}

std::string consent_text(const std::vector<std::string>& paths) {
  return formatted("Roll-outs may write {} on this node.\n{} To take it back: duet consent withdraw\n",
                   join(paths, ", "), consent_risk);
}

Outcome<Exit> store_consent(Shell& shell, const Invocation& call, const Result<Consent>& before,
                            const std::vector<std::string>& paths) {
  if (!may_consent(shell)) {
    return failure({.code = Exit::not_permitted,
                    .what = "only root can change the consent to roll-outs",
                    .fix = "run the command as root"});
  }
  if (const auto good = check_consent(etc_of(shell), paths); !good) return failure(to_failure(good.error()));
  const std::string text =
      paths.empty() ? "Roll-outs may write only what readiness.conf allows on this node.\n" : consent_text(paths);
  if (call.has("dry-run")) return only_shown(shell, text);
  SetupResult result;
  if (before && before->is_decided && before->paths == paths) {
    result.error = Error{Errc::unchanged, "unchanged"};
  } else if (const auto written = write_consent(etc_of(shell), paths); !written) {
    return failure(to_failure(written.error()));
  }
  shell.note(text);
  return ordered(shell, result);
}

std::string typed_path(const std::string& word) {
  std::error_code error;
  return normal_path(std::filesystem::absolute(word, error));
}

}  // namespace

void consent_with_code(Shell& shell, const std::string& code) {
  if (!may_consent(shell)) return;
  const auto consent = read_consent(etc_of(shell));
  if (consent && consent->is_decided) return;
  if (!consent) return warn_of_no_consent(shell, consent.error());
  const auto offered = offer_consent(shell.machine().file_root.value_or("") + "/run/duet", code);
  if (!offered) return warn_of_no_consent(shell, offered.error());
  shell.note(
      formatted("Once the code is used, roll-outs may write {} on this node.\n{} To refuse it: duet consent withdraw\n",
                join(packaged_directories(etc_of(shell)), ", "), consent_risk));
}

void consent_after_pairing(Shell& shell) {
  if (!may_consent(shell)) return;
  const auto given = give_first_consent(etc_of(shell));
  if (!given) return warn_of_no_consent(shell, given.error());
  if (*given) shell.note(consent_text(packaged_directories(etc_of(shell))));
}

Outcome<Exit> consent_show(Shell& shell, const Invocation& /*call*/) {
  const auto consent = read_consent(etc_of(shell));
  if (!consent) return failure(to_failure(consent.error()));
  if (shell.format == Format::json) {
    shell.out(list_json("duet.consent/1", "paths", consent->paths));
    return Exit::ok;
  }
  for (const std::string& path : consent->paths) shell.out(path + "\n");
  if (consent->paths.empty()) shell.note("Root has given no consent on this node; see: duet help consent give\n");
  return Exit::ok;
}

Outcome<Exit> consent_give(Shell& shell, const Invocation& call) {
  const auto before = read_consent(etc_of(shell));
  if (!before) return failure(to_failure(before.error()));
  std::vector<std::string> wanted =
      call.args.empty() ? packaged_directories(etc_of(shell)) : std::vector<std::string>{};
  for (const std::string& word : call.args) {
    const std::string& path = wanted.emplace_back(typed_path(word));
    const auto opened = open_without_links(path);
    if (!opened && opened.error().code != Errc::not_found)
      return failure(
          {.what = opened.error().what, .fix = "name the path that this prints: realpath " + shell_word(path)});
    if (!opened) shell.warn(formatted("{} does not exist yet", cited(path)));
  }
  std::vector<std::string> paths = before->paths;
  for (const std::string& path : wanted) {
    if (!std::ranges::contains(paths, path)) paths.push_back(path);
  }
  return store_consent(shell, call, before, paths);
}

Outcome<Exit> consent_withdraw(Shell& shell, const Invocation& call) {
  const auto before = read_consent(etc_of(shell));
  if (call.args.empty()) return store_consent(shell, call, before, {});
  if (!before) return failure(to_failure(before.error()));
  std::vector<std::string> paths = before->paths;
  for (const std::string& word : call.args) {
    const std::string path = typed_path(word);
    if (!std::ranges::contains(before->paths, path)) {
      return failure({.code = Exit::not_found,
                      .what = formatted("the consent has no path {}", cited(path)),
                      .fix = "name one that this prints: duet consent"});
    }
    std::erase(paths, path);
  }
  return store_consent(shell, call, before, paths);
}

}  // namespace duet::cli
