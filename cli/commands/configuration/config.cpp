// SPDX-License-Identifier: Apache-2.0
// config show, export, history, show, diff.

#include <algorithm>

#include "cli/agents/operations.hpp"
#include "cli/change/change.hpp"
#include "cli/change/declared/others_work.hpp"
#include "cli/commands/configuration/declared_file.hpp"
#include "cli/commands/configuration/known_config.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/cib/cib_xml.hpp"
#include "cli/formats/command_lines.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/render/history_json.hpp"
#include "cli/shell/files.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

std::string commit_line(const HistoryItem& item) {
  return formatted("{:>5}  {:<25}  {:<16}  {}\n", item.position.index, iso_time(item.unix_ms),
                   escape_line(item.author, 80), escape_line(item.command, 300));
}

const HistoryItem* commit_before(const HistoryReply& history, const HistoryItem& commit) {
  const HistoryItem* before = nullptr;
  for (const auto& other : history.items) {
    if (other.position < commit.position && (before == nullptr || before->position < other.position)) before = &other;
  }
  return before;
}

Outcome<Exit> print(Shell& shell, const ClusterConfig& before, const ClusterConfig& after) {
  const CommandDifference difference = command_difference(before, after);
  shell.out(shell.format == Format::json ? difference_json(difference) : shown_difference(shell, before, after));
  return difference.removed.empty() && difference.added.empty() ? Exit::ok : Exit::failed;
}

/// What `apply --prune` of the file would change.
Outcome<Exit> diff_file(Shell& shell, const Invocation& call) {
  if (!call.args.empty()) return usage_failure("'diff' compares commits or a file, not both", "duet diff -f FILE");
  auto view = DUET_TRY(view_with_known_config(shell));
  const ClusterConfig& now = view->effective;
  auto asked = DUET_TRY(declared_file(shell, now, *call.value("file"), true));
  return print(shell, now, asked.config);
}

}  // namespace

Outcome<Exit> config_show(Shell& shell, const Invocation& /*call*/) {
  auto view = DUET_TRY(view_with_known_config(shell));
  const ClusterConfig config = for_export(view->effective);
  if (shell.format == Format::json) {
    shell.out(config_json(config));
  } else if (shell.format == Format::cmd) {
    print_commands(shell, config);
  } else {
    shell.out(whole_config_text(config));
  }
  return Exit::ok;
}

Outcome<Exit> export_config(Shell& shell, const Invocation& call) {
  const std::string form = call.args.empty() ? "json" : call.args[0];
  if (form != "json" && form != "cmd") {
    return usage_failure(formatted("no output format {}", cited(form)), "json or cmd");
  }
  if (shell.format == Format::text) shell.format = form == "json" ? Format::json : Format::cmd;
  if (shell.format != Format::cmd) return config_show(shell, call);
  const auto view = DUET_TRY(view_with_known_config(shell));
  shell.out(formatted("{}\n{}\n", frame_begin, export_begin));
  const auto own = [&](const AgentRef& agent) { return own_operations(shell.agents(), agent); };
  for (const std::string& command : short_commands(for_export(without_leftovers(view->effective)), own))
    shell.out(wrapped_command_text(command));
  shell.out(formatted("{}\n{}\n", export_end, frame_end));
  for (const KeptState& state : operating_state_of(view->effective))
    shell.remark(escape_line(formatted("the export holds {}, so each apply of it sets that again", state.what)));
  return Exit::ok;
}

Outcome<Exit> cluster_cib(Shell& shell, const Invocation& call) {
  std::string file;
  std::string scope = call.has("config") ? "configuration" : "";
  for (const std::string& word : call.args) {
    constexpr std::string_view prefix = "scope=";
    (word.starts_with(prefix) ? scope : file) = word.starts_with(prefix) ? word.substr(prefix.size()) : word;
  }
  if (!scope.empty() && !std::ranges::contains(cib_scopes, scope)) {
    return usage_failure(formatted("no scope {}", cited(scope)), formatted("{}", join(cib_scopes, ", ")));
  }
  if (shell.format != Format::text) return config_show(shell, call);
  auto view = DUET_TRY(view_with_known_config(shell));
  ClusterView shown = *view;
  shown.effective = for_export(std::move(shown.effective));
  std::string xml = cib_xml(shown, scope, Secrets::hidden, cib_fingerprint(view->effective, scope));
  if (shell.machine().as_pcs) xml = with_old_role_names(std::move(xml));
  if (file.empty()) {
    shell.out(xml);
  } else if (auto written = write_named_file(file, xml); !written) {
    return failure({.what = formatted("the configuration cannot be written: {}", written.error().what)});
  }
  return Exit::ok;
}

Outcome<Exit> config_adopt(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterAction request = GiveUpBranch{};
  if (view->state.fork) {
    DUET_TRY(confirm(shell, call,
                     formatted("The changes made only on {0} will be discarded. Resources that exist only in its "
                               "configuration keep running on {0}, unmanaged",
                               view->node_name),
                     view->node_name));
  }
  shell.yes = true;
  return submit(
      shell, call,
      {.body = request, .stdout_text = formatted("{} rejoins with the other node's configuration\n", view->node_name)});
}

Outcome<Exit> history(Shell& shell, const Invocation& call) {
  std::uint32_t count = 20;
  if (const auto text = call.value("count")) {
    const auto number = whole_number(*text);
    if (!number || *number == 0) return usage_failure(formatted("-n {} is not a positive number", cited(*text)));
    count = static_cast<std::uint32_t>(std::min<std::uint64_t>(*number, all_commits));
  }
  auto reply = DUET_TRY(shell.history(count, true));
  if (shell.format == Format::json) {
    shell.out(history_json(reply));
    return Exit::ok;
  }
  for (const auto& item : reply.items) shell.out(commit_line(item));
  return Exit::ok;
}

Outcome<Exit> show_commit(Shell& shell, const Invocation& call) {
  auto reply = DUET_TRY(shell.history(all_commits));
  auto item = DUET_TRY(find_commit(reply, call.args[0]));
  const HistoryItem& commit = *item;
  const HistoryItem* before = commit_before(reply, commit);
  const CommandDifference difference =
      before == nullptr ? CommandDifference{} : command_difference(before->config, commit.config);
  if (shell.format == Format::json) {
    shell.out(commit_json(commit, difference));
    return Exit::ok;
  }
  shell.out(formatted("Commit {} (epoch {})\nTime:    {}\nBy:      {}\nCommand: {}\nHash:    {}\n",
                      commit.position.index, commit.position.epoch, iso_time(commit.unix_ms),
                      escape_line(commit.author, 80), escape_line(commit.command, 400), commit.hash));
  if (before != nullptr) shell.out("\n" + shown_difference(shell, before->config, commit.config));
  return Exit::ok;
}

Outcome<Exit> diff_commits(Shell& shell, const Invocation& call) {
  if (call.has("file")) return diff_file(shell, call);
  auto reply = DUET_TRY(shell.history(all_commits));
  if (reply.items.empty()) return print(shell, {}, {});
  const HistoryItem* before = reply.items.size() > 1 ? &reply.items[reply.items.size() - 2] : nullptr;
  const HistoryItem* after = &reply.items.back();
  if (!call.args.empty()) {
    before = DUET_TRY(find_commit(reply, call.args[0]));
  }
  if (call.args.size() > 1) {
    after = DUET_TRY(find_commit(reply, call.args[1]));
  }
  return print(shell, before == nullptr ? ClusterConfig{} : before->config, after->config);
}

}  // namespace duet::cli
