// SPDX-License-Identifier: Apache-2.0
// See statements.hpp.
#include "cli/commands/configuration/statements.hpp"

#include "cli/commands/tables/table.hpp"
#include "cli/formats/command_lines.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"

namespace duet::cli {

namespace {

/// The commands that say what there is. Not those that delete, or that act on what runs.
constexpr std::string_view declaring_commands =
    "resource create;resource update;resource meta;resource op add;resource op delete;resource group add;"
    "resource clone;resource promotable;resource master;resource defaults;resource op defaults;resource utilization;"
    "resource track;resource notify;resource description;constraint rule add;"
    "resource enable;resource disable;resource manage;resource unmanage;resource ban;resource move-with-constraint;"
    "stonith create;stonith update;stonith meta;stonith enable;stonith disable;stonith level add;"
    "constraint location;constraint location add;constraint order;constraint colocation add;constraint colocation set;"
    "property set;property unset;node attribute;node utilization;node standby;node unstandby;node maintenance;"
    "node unmaintenance;tag create;tag update;alert create;alert update;alert recipient add;alert recipient update";

Outcome<Invocation> parse_statement(std::vector<std::string> words) {
  for (std::string& word : words) {
    if (word.find('=') < word.find_first_of(" \n")) std::ranges::replace(word, '\n', newline_in_draft);
  }
  auto call = parse(command_table(), words);
  if (!call) return call;
  static const std::vector<std::string_view> declaring = split(declaring_commands, ';');
  if (call->command != nullptr && call->command->kind == Kind::later) return call;  // it says what Duet lacks
  if (call->command == nullptr || !std::ranges::contains(declaring, call->command->words))
    return no_configuration(*call);
  if (call->command->words == "resource description") std::ranges::replace(call->args.back(), '\n', newline_in_draft);
  for (const std::string& word : call->args) {
    if (!word.ends_with("=lrm://")) continue;
    return failure({.what = formatted("cibsecret has the value of {}", cited(word.substr(0, word.find('=')))),
                    .fix = "write the value into the file, or @FILE to read a secret from there"});
  }
  for (const auto& [name, value] : call->options) {
    const OptionInfo& option = *find_option(name);
    const bool is_own = option.where == 0 && name != "no-proof" && name != "agent-validation";
    if (is_own || name == "force") continue;
    const bool is_for_apply = name != "file" && accepts(*find_command(command_table(), {"apply"}), option);
    return failure({.what = formatted("--{} cannot apply to a single line", name),
                    .why = "the whole file becomes one commit",
                    .fix = is_for_apply ? "remove it, or give it to 'duet apply'" : "remove it"});
  }
  if (call->command->words.starts_with("node ") && call->args.empty() && !call->has("all")) {
    return failure({.what = formatted("'{}' needs the name of a node", call->words),
                    .why = "the file must mean the same on both nodes"});
  }
  return call;
}

/// The words that stand where the command takes a node.
std::vector<std::string> node_words(const Statement& statement) {
  const Invocation& call = statement.call;
  const std::vector<std::string>& args = call.args;
  if (args.empty()) return {};
  if (statement.is("node attribute") || statement.is("node utilization")) return {args[0]};
  if (call.command->words.starts_with("node ")) return args;
  if (statement.is("constraint location add")) return {args[2]};
  if (statement.is("stonith level add")) return {args[1].substr(args[1].starts_with("node%") ? 5 : 0)};
  std::vector<std::string> words;
  if (statement.is("resource ban") || statement.is("resource move-with-constraint")) {
    words = call.args_from(1);
    std::erase_if(words, [](const std::string& word) { return word.contains('='); });
  } else if (statement.is("constraint location") && args.size() > 2 && (args[1] == "prefers" || args[1] == "avoids")) {
    for (const std::string& word : call.args_from(2)) words.push_back(word.substr(0, word.find('=')));
  }
  return words;
}

/// The nodes that a line gives a fence device to fence.
std::vector<std::string> fenced_names(const Statement& statement) {
  std::vector<std::string> names;
  if (!statement.is("stonith create") && !statement.is("stonith update")) return names;
  for (const std::string& word : statement.call.args) {
    const auto pair = name_value(word);
    if (pair && pair->first == "pcmk_host_list") names.append_range(parse_host_list(pair->second));
    if (!pair || pair->first != "pcmk_host_map") continue;
    if (const auto entries = parse_host_map(pair->second)) {
      for (const auto& entry : *entries) names.push_back(entry.node);
    }
  }
  return names;
}

}  // namespace

std::unexpected<Failure> no_configuration(const Invocation& call) {
  const std::string_view words = call.command == nullptr ? "duet" : call.command->words;
  const bool removes = words.ends_with(" delete") || words == "resource unclone" || words == "stonith level clear";
  return failure({.what = formatted("'{}' does not describe the configuration", words),
                  .fix = removes ? "remove the lines that make the object, and apply the file with --prune"
                                 : "remove the line, and run that command by itself"});
}

Outcome<std::vector<Statement>> read_statements(Shell& shell, std::string_view text) {
  auto lines = read_command_lines(text);
  if (!lines && shell.force) {
    auto present = read_command_lines(text, Ends::any);
    if (present) shell.warn("--force overrides: " + lines.error().what);
    lines = std::move(present);
  }
  if (!lines) return std::unexpected(lines.error());
  std::vector<Statement> statements;
  statements.reserve(lines->size());
  for (CommandLine& line : *lines) {
    auto call = parse_statement(std::move(line.words));
    if (!call) return failure(at_line(line.number, call.error()));
    statements.push_back({line.number, std::move(*call)});
  }
  return statements;
}

std::vector<std::string> node_names_in(const std::vector<Statement>& statements) {
  const auto add = [](std::vector<std::string>& names, const std::vector<std::string>& more, std::size_t most) {
    for (const std::string& name : more) {
      const bool is_name = !name.empty() && !name.contains('%');
      if (is_name && names.size() < most && !std::ranges::contains(names, name)) names.push_back(name);
    }
  };
  std::vector<std::string> fenced;
  for (const Statement& statement : statements) add(fenced, fenced_names(statement), pair_size + 1);
  // The devices are trusted first, so that a misspelling elsewhere shows. But they may know other machines too.
  std::vector<std::string> names = fenced.size() > pair_size ? std::vector<std::string>{} : fenced;
  for (const Statement& statement : statements) add(names, node_words(statement), pair_size);
  for (const Statement& statement : statements) add(names, fenced_names(statement), pair_size);
  return names;
}

}  // namespace duet::cli
