// SPDX-License-Identifier: Apache-2.0
// Dispatch. The failure of any command ends here.
#include "cli/commands/run.hpp"

#include <algorithm>
#include <array>

#include "cli/change/change.hpp"
#include "cli/change/declared/declared.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/tables/table.hpp"
#include "cli/commands/topics.hpp"
#include "cli/grammar/help.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/config_file.hpp"
#include "cli/shell/forming.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

Outcome<Format> parse_format(const std::string& text) {
  constexpr std::array<std::pair<std::string_view, Format>, 5> formats{{{"text", Format::text},
                                                                        {"json", Format::json},
                                                                        {"cmd", Format::cmd},
                                                                        {"xml", Format::xml},
                                                                        {"classic", Format::classic}}};
  for (const auto& [name, format] : formats) {
    if (name == text) return format;
  }
  const std::string guess = did_you_mean(text, {"text", "json", "cmd", "xml", "classic"});
  return usage_failure(formatted("no output format {}", cited(text)),
                       guess.empty() ? "text, json, cmd, xml, classic" : guess);
}

bool is_status(const Invocation& call) {
  return call.command != nullptr && call.command->words == "status";
}

WorksOn works_on(const Invocation& call) {
  return call.command == nullptr ? WorksOn::other : call.command->works_on;
}

Outcome<void> use_file(Shell& shell, const Invocation& call) {
  if (call.has("wait")) return usage_failure("Cannot use '-f' together with '--wait'");
  if (call.has("safe")) {
    return usage_failure("Cannot use '-f' together with '--safe'", "a file has no running resources");
  }
  if (call.has("confirm-within")) return usage_failure("Cannot use '-f' together with '--confirm-within'");
  if (works_on(call) != WorksOn::configuration) {
    return usage_failure(formatted("'{}' does not work on a file", call.words),
                         "-f is for commands that read or change the configuration");
  }
  const std::string path = *call.value("file");
  const bool may_create =
      call.command->words.ends_with(" create") && (shell.machine().as_pcs || path.ends_with(".xml"));
  auto file = DUET_TRY(file_connection(path, config_context(shell), may_create));
  shell.connect_to(std::move(file));
  return {};
}

/// A form that a command does not have is refused: text in its place would break the program that reads it.
Outcome<void> check_format(Shell& shell, const Invocation& call) {
  if ((shell.format == Format::classic || shell.format == Format::xml) && !is_status(call)) {
    return usage_failure("only 'duet status' has the classic layout and XML", "text, json or cmd");
  }
  if (call.has("check") && shell.format != Format::text)
    return usage_failure("--check prints one line for a monitoring system", "leave out --output-format");
  if (call.command->kind == Kind::change && !call.command->json) {
    return shell.format == Format::cmd ? no_commands_of_change() : Outcome<void>{};
  }
  if (shell.format == Format::json && !call.command->json) {
    return usage_failure(formatted("'{}' has no JSON output", call.words), "leave out --output-format");
  }
  if (shell.format == Format::cmd && !call.command->cmd) {
    return usage_failure(formatted("'{}' cannot show its output as commands", call.words),
                         "text or json; as commands: duet config --output-format=cmd");
  }
  return {};
}

/// Global options into the shell. The format is set first, so that a later failure is printed in it.
Outcome<void> apply_options(Shell& shell, const Invocation& call) {
  shell.quiet = call.has("quiet");
  shell.verbose = call.has("verbose");
  shell.debug = call.has("debug");
  shell.yes = call.has("yes");
  shell.force = call.has("force");
  if (const auto within = call.value("confirm-within")) {
    shell.confirm_within = DUET_TRY(to_duration("--confirm-within", *within));
  }
  if (const auto text = call.value("request-timeout")) {
    const auto seconds = whole_number(*text);
    if (!seconds || *seconds == 0 || *seconds > longest_request) {
      return usage_failure(formatted("--request-timeout {} is not a number of seconds", cited(*text)),
                           "--request-timeout=60");
    }
  }
  if (const auto format = call.value("output-format")) {
    shell.format = DUET_TRY(parse_format(*format));
  }
  if (call.words == "status xml") shell.format = Format::xml;
  if (call.command != nullptr && call.command->kind != Kind::later && !call.has("help")) {
    DUET_TRY(check_format(shell, call));
  }
  DUET_TRY(wait_limit(call));
  DUET_TRY(need_known_checks(call));
  if (call.has("corosync_conf") && works_on(call) != WorksOn::corosync_conf) {
    return usage_failure(formatted("'{}' does not work on a corosync.conf", call.words),
                         "--corosync_conf is for 'cluster config', 'cluster link', 'cluster rename' and 'quorum'");
  }
  if (call.has("file") && !call.has("help") && works_on(call) != WorksOn::given_file) return use_file(shell, call);
  return {};
}

/// Changes of the configuration and of resources. Not those that start or stop a node, or do without the peer.
bool needs_both_nodes(const Invocation& call) {
  return call.command->kind == Kind::change && works_on(call) != WorksOn::other &&
         works_on(call) != WorksOn::corosync_conf;
}

/// Scripts make a change in the line after the start. It waits here, so that its checks see the whole cluster too.
Outcome<void> await_both_nodes(Shell& shell, const Invocation& call) {
  if (shell.is_file() || !needs_both_nodes(call)) return {};
  const auto view = shell.refresh(Duration{0});
  // The command reports any other failure itself, after the mistakes in its words.
  if (!view && view.error().code == Exit::timeout) return std::unexpected(view.error());
  if (!view || !is_forming(**view)) return {};
  await_forming(shell, **view);
  shell.forget_view();
  return {};
}

int finish(Shell& shell, const Outcome<Exit>& result) {
  if (result) return static_cast<int>(*result);
  Failure failed = result.error();
  // Ansible's modules tell "nothing to do" from a fault by these words.
  for (const auto& [code, words] : {std::pair{Exit::not_found, "does not exist"}, {Exit::exists, "already exists"}}) {
    if (!shell.machine().as_pcs || failed.code != code || failed.what.find(words) != std::string::npos) continue;
    failed.what += formatted(" (it {})", words);
  }
  shell.fail(failed);
  return static_cast<int>(result.error().code);
}

Outcome<Exit> show_help(Shell& shell, const Invocation& call) {
  if (shell.format == Format::json) {
    shell.out(help_json(command_table()));
  } else if (call.command != nullptr) {
    shell.out(command_help(command_table(), *call.command));
  } else if (!call.args.empty()) {
    shell.out(group_help(command_table(), join(call.args, " ")));
  } else {
    shell.out(top_help(command_table(), topic_names()));
  }
  return Exit::ok;
}

}  // namespace

std::optional<std::string> early_option(const std::vector<std::string>& arguments, std::string_view name) {
  std::optional<std::string> value;
  for (std::size_t i = 0; i < arguments.size() && arguments[i] != "--"; ++i) {
    const std::string& word = arguments[i];
    if (word == name && i + 1 < arguments.size()) value = arguments[++i];
    if (word.starts_with(name) && word.size() > name.size() && word[name.size()] == '=') {
      value = word.substr(name.size() + 1);
    }
  }
  return value;
}

int run(Shell& shell, const std::vector<std::string>& typed) {
  std::vector<std::string> arguments = typed;
  // What is to be completed may look like an option, whole or begun: it is an argument here.
  if (!arguments.empty() && arguments.front() == "__complete") arguments.insert(arguments.begin() + 1, "--");
  auto call = parse(command_table(), arguments);
  if (!call) {
    const auto given = [&](std::string_view word) { return std::ranges::contains(arguments, word); };
    shell.verbose = given("-v") || given("--verbose");
    if (given("json") || given("--output-format=json")) shell.format = Format::json;
    return finish(shell, std::unexpected(call.error()));
  }
  if (auto good = apply_options(shell, *call); !good) return finish(shell, std::unexpected(good.error()));
  if (call->has("help")) return finish(shell, show_help(shell, *call));
  if (call->has("version")) return finish(shell, version(shell, *call));
  if (call->command == nullptr) {
    // Like a wrong command: the caller learns what there is, a script that forgot its words fails.
    shell.out(top_help(command_table(), topic_names()));
    return arguments.empty() ? 0 : static_cast<int>(Exit::usage);
  }
  if (auto good = await_both_nodes(shell, *call); !good) return finish(shell, std::unexpected(good.error()));
  const auto result = call->command->run(shell, *call);
  if (auto refusal = std::exchange(shell.held_refusal, {})) return finish(shell, failure(std::move(*refusal)));
  return finish(shell, result);
}

}  // namespace duet::cli
