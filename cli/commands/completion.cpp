// SPDX-License-Identifier: Apache-2.0
// Shell completion: the scripts, and the candidates that they ask for. Errors are silent and yield no candidates.

#include <algorithm>
#include <set>

#include "cli/agents/catalog.hpp"
#include "cli/change/checks/agent_check.hpp"
#include "cli/commands/cluster/rollout_targets.hpp"
#include "cli/commands/completion_scripts.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/tables/table.hpp"
#include "cli/commands/topics.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/tags.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/meta_options.hpp"
#include "core/model/options/option_tables.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/readiness.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

namespace {

bool takes_ids(const Command& command) {
  return command.synopsis.contains("ID");
}
bool takes_nodes(const Command& command) {
  return command.synopsis.contains("NODE");
}

/// Nodes of a cluster that does not run here, as `cluster start` needs them.
std::vector<std::string> names_in_corosync_conf(Shell& shell) {
  std::vector<std::string> names;
  const auto text = shell.machine().corosync_conf();
  const auto conf = setup::read_conf(text ? *text : "");
  if (!conf) return names;
  for (const auto& node : setup::nodes_of(*conf)) names.push_back(node.name);
  return names;
}

std::vector<std::string> live_names(Shell& shell, const Command& command) {
  std::vector<std::string> names;
  auto view = shell.view();
  if (!view) return takes_nodes(command) ? names_in_corosync_conf(shell) : names;  // the daemon is down: no ids
  const ClusterConfig& config = (*view)->effective;
  if (takes_nodes(command)) {
    for (const auto& node : config.nodes) names.push_back(node.name);
  }
  if (!takes_ids(command)) return names;
  const bool fence = command.words.starts_with("stonith");
  if (fence) {
    for (const auto& device : config.devices) names.push_back(device.id);
    return names;
  }
  for (const auto& group : config.groups) names.push_back(group.id);
  for (const auto& clone : config.clones) names.push_back(clone.id);
  for (const auto& primitive : config.primitives) names.push_back(primitive.id);
  return names;
}

/// The ids of the constraints of one kind, or with an empty `kind` of all.
std::vector<std::string> constraint_names(const ClusterConfig& config, std::string_view kind) {
  std::vector<std::string> ids;
  const auto add = [&](std::string_view own, const auto& constraints) {
    if (!kind.empty() && kind != own) return;
    for (const auto& constraint : constraints) ids.push_back(constraint.id);
  };
  add("location", config.locations);
  add("location", config.rules);
  add("order", config.orders);
  add("colocation", config.colocations);
  return ids;
}

bool is_among_words(std::string_view word, std::string_view list) {
  return std::ranges::contains(split(list, ' '), word);
}

/// A command line that is being typed.
struct BegunLine {
  std::vector<std::string> words;  ///< before the cursor's word, without options and their values
  const Command* command = nullptr;
  std::vector<std::string> args;  ///< the words after those of the command
  std::string begun;              ///< the cursor's word
  bool is_option_value = false;   ///< the cursor's word is the value of the option before it
};

BegunLine read_begun_line(std::vector<std::string> typed) {
  BegunLine line;
  if (typed.empty()) return line;
  line.begun = typed.back();
  typed.pop_back();
  for (const std::string& word : typed) {
    if (line.is_option_value) {
      line.is_option_value = false;
    } else if (word.size() < 2 || word.front() != '-') {
      line.words.push_back(word);
    } else {
      const OptionInfo* option = word.size() == 2 ? find_option(word[1]) : find_option(word.substr(2));
      line.is_option_value = option != nullptr && option->arity == Arity::required;
    }
  }
  for (std::vector<std::string> path = line.words; !path.empty(); path.pop_back()) {
    line.command = find_command(command_table(), path);
    if (line.command != nullptr) break;
    line.args.insert(line.args.begin(), path.back());
  }
  return line;
}

/// Collects the candidates for the last word of a line.
class Completer {
 public:
  Completer(Shell& shell, BegunLine line) : shell_{shell}, line_{std::move(line)} {}

  std::set<std::string> candidates() {
    if (line_.begun.starts_with('-')) {
      for (const auto& option : all_options()) {
        if (line_.command == nullptr || accepts(*line_.command, option)) offer("--" + std::string{option.name});
      }
    } else if (line_.is_option_value) {
      if (line_.command != nullptr) offer_all(live_names(shell_, *line_.command));
    } else {
      offer_all(next_words(command_table(), join(line_.words, " "), Words::that_work));
      if (line_.command != nullptr) offer_arguments();
    }
    return found_;
  }

 private:
  /// bash inserts a candidate unquoted, so names from agents and files must be plain words.
  void offer(const std::string& word) {
    if (word.starts_with(line_.begun) && !word.starts_with("__") && shell_word(word) == word) found_.insert(word);
  }

  void offer_all(const std::vector<std::string>& words) {
    for (const std::string& word : words) offer(word);
  }

  /// Offers "name=", and once that is typed, the `values`, which are separated by '|'.
  void offer_setting(std::string_view name, std::string_view values = {}) {
    const std::string lead = std::string{name} + "=";
    if (!line_.begun.starts_with(lead)) return offer(lead);
    for (const auto value : split(values, '|')) offer(lead + std::string{value});
  }

  void offer_attribute(const AttributeInfo& info) {
    offer_setting(info.name, info.kind == ValueKind::boolean ? "true|false" : "");
  }

  void offer_attributes(std::span<const AttributeInfo> table) {
    for (const AttributeInfo& info : table) offer_attribute(info);
  }

  [[nodiscard]] bool is_about_fencing() const { return line_.command->words.starts_with("stonith"); }

  void offer_arguments() {
    const std::string_view words = line_.command->words;
    const std::size_t given = line_.args.size();
    const bool has_agent = words.starts_with("resource ") || words.starts_with("stonith ");
    const std::string_view verb = has_agent ? words.substr(words.find(' ') + 1) : std::string_view{};
    if (words == "help") {
      if (given == 0) offer_all(topic_names());
      offer_all(next_words(command_table(), join(line_.args, " "), Words::that_work));
    } else if (words == "rollout") {
      if (given % 2 == 0) offer_files_of_services();  // the shell completes each FILE
    } else if (is_among_words(words, "rollback show diff")) {
      if (given < line_.command->max_args) offer_commits();
    } else if (words.starts_with("alert ")) {
      if (given == 0 || words.ends_with(" delete")) offer_alerts();
    } else if (words.starts_with("constraint ") && words.ends_with(" delete")) {
      offer_constraints();
    } else if (words == "tag" || words == "tag delete" || (words == "tag update" && given == 0)) {
      offer_tags();
    } else if (words.starts_with("property ")) {
      offer_properties();
    } else if (verb == "describe" || verb == "list") {
      if (given == 0) offer_agents();
    } else if (verb == "create") {
      if (given == 1) offer_agents();
      if (given > 1) offer_definition(true);
    } else if (verb == "update" && given > 0) {
      offer_definition(false);
    } else if (verb == "meta" && given > 0) {
      offer_meta();
    } else if (is_among_words(verb, "clone promotable") && given > 0) {
      offer_clone_meta();
    } else if (verb == "defaults") {
      offer_attributes(known_meta_attributes());
    } else if (verb == "op defaults") {
      for (const AttributeInfo& info : known_operation_options()) {
        if (may_be_operation_default(info.name)) offer_attribute(info);
      }
    } else if ((verb == "op add" || verb == "op delete") && given > 0) {
      if (given == 1) offer_actions(configured_agent());
      if (given > 1) offer_attributes(known_operation_options());
    } else {
      offer_all(live_names(shell_, *line_.command));
    }
  }

  /// What `rollout` takes as a NAME: paths, and once a word is begun also short names.
  void offer_files_of_services() {
    const auto view = shell_.view();
    if (!view) return;
    const ClusterConfig& config = (*view)->effective;
    const auto own = survey_of(shell_, (*view)->node_name);
    const auto offer_if_read = [&](const std::string& name) {
      if (name.starts_with(line_.begun) && find_target(own, config, name)) offer(name);
    };
    for (const auto& [path, file] : own.value_or(NodeSurvey{}).by_path) {
      if (file.kind != EntryKind::plain) continue;
      offer_if_read(path);
      if (!line_.begun.empty()) offer_if_read(path.substr(path.rfind('/') + 1));
    }
    if (!found_.empty()) return;
    for (const Primitive& primitive : config.primitives) {
      if (!primitive.meta.contains(ready_files_name)) continue;
      for (const std::string& name : listed_names(primitive.meta.at(ready_files_name))) offer_if_read(name);
    }
  }

  void offer_commits() {
    constexpr std::uint32_t newest = 100;
    for (const HistoryItem& commit : shell_.history(newest, true).value_or(HistoryReply{}).items)
      offer(std::to_string(commit.position.index));
  }

  void offer_alerts() {
    const std::string_view words = line_.command->words;
    const auto view = shell_.view();
    if (!view || words == "alert create") return;
    const bool of_recipient = words.contains("recipient") && !words.ends_with(" add");
    for (const Alert& alert : (*view)->effective.alerts) {
      if (!of_recipient) offer(alert.id);
      if (!of_recipient && words != "alert test") continue;
      for (const AlertRecipient& recipient : alert.recipients) offer(recipient.id);
    }
  }

  void offer_constraints() {
    const auto view = shell_.view();
    if (!view) return;
    const auto words = split(line_.command->words, ' ');
    const std::string_view kind = words.size() > 2 ? words[1] : std::string_view{};
    offer_all(constraint_names((*view)->effective, kind));
    if (kind == "order" || kind == "colocation") offer_all(live_names(shell_, *line_.command));
  }

  void offer_tags() {
    const auto view = shell_.view();
    if (!view) return;
    for (const auto& tag : tags_of((*view)->effective)) offer(tag.first);
  }

  void offer_properties() {
    for (const PropertyInfo& property : known_properties()) {
      std::string_view values = property.type == "boolean" ? "true|false" : "";
      if (property.type.contains('|')) values = property.type;
      for (const std::string_view name : {property.name, property.alias}) {
        if (name.empty()) continue;
        if (line_.command->words == "property set") {
          offer_setting(name, values);
        } else {
          offer(std::string{name});
        }
      }
    }
  }

  /// Short names, such as IPaddr2, would double the list, so they are offered only if no full name fits.
  void offer_agents() {
    std::vector<AgentRef> agents = shell_.agents().list();
    std::erase_if(agents, [&](const AgentRef& agent) { return (agent.standard == "stonith") != is_about_fencing(); });
    for (const AgentRef& agent : agents) offer(is_about_fencing() ? agent.type : agent.text());
    if (!found_.empty()) return;
    for (const AgentRef& agent : agents) offer(agent.type);
  }

  /// Completes the words of create and update, where the last keyword decides what a setting is.
  void offer_definition(bool is_new) {
    std::string_view keyword = "params";
    bool is_cloned = false;
    for (std::size_t i = is_new ? 2 : 1; i < line_.args.size(); ++i) {
      if (is_among_words(line_.args[i], "params op meta group clone promotable")) keyword = line_.args[i];
      is_cloned = is_cloned || is_among_words(keyword, "clone promotable");
    }
    const bool follows_keyword = line_.args.back() == keyword;
    const auto agent = [&] { return is_new ? typed_agent() : configured_agent(); };
    if (keyword == "op") {
      if (follows_keyword) return offer_actions(agent());
      offer_attributes(known_operation_options());
    } else if (keyword == "group") {
      if (follows_keyword) return offer_groups();
    } else if (keyword == "params") {
      offer_parameters(agent());
    } else if (is_cloned) {
      offer_clone_meta();
    } else {
      offer_meta();
    }
    if (follows_keyword && keyword == "meta") return;
    for (const char* word : {"op", "meta"}) offer(word);
    if (!is_new || is_cloned || is_about_fencing()) return;
    for (const char* word : {"group", "clone", "promotable"}) offer(word);
  }

  void offer_groups() {
    const auto view = shell_.view();
    if (!view) return;
    for (const Group& group : (*view)->effective.groups) offer(group.id);
  }

  void offer_clone_meta() {
    offer_attributes(known_meta_attributes());
    offer_attributes(known_clone_attributes());
  }

  void offer_meta() {
    const auto view = shell_.view();
    if (view && (*view)->effective.clone(line_.args[0]) != nullptr) return offer_clone_meta();
    offer_attributes(known_meta_attributes());
    if (is_about_fencing()) return;
    const bool is_group = view && (*view)->effective.group(line_.args[0]) != nullptr;
    for (const MetaOption& option : meta_options()) {
      if (is_group ? option.scope == MetaScope::group : option.is_of_primitive()) offer_attribute(option.info);
    }
  }

  void offer_parameters(const std::optional<AgentRef>& agent) {
    if (!agent) return;
    const auto metadata = shell_.agents().metadata(*agent);
    if (!metadata) return;
    for (const std::string& name : parameter_names({*metadata, agent->text(), "", agent->standard == "stonith"})) {
      const AgentParameter* parameter = metadata->parameter(name);
      if (parameter == nullptr) {
        offer_setting(name);
      } else if (!parameter->deprecated) {
        offer_setting(name, parameter->type == "boolean" ? "true|false" : join(parameter->options, "|"));
      }
    }
  }

  void offer_actions(const std::optional<AgentRef>& agent) {
    if (!agent) return;
    const auto metadata = shell_.agents().metadata(*agent);
    if (!metadata) return;
    for (const AgentAction& action : metadata->actions) {
      if (to_operation({action.name, {}})) offer(action.name);
    }
  }

  /// The agent that the second argument names, if it is installed.
  std::optional<AgentRef> typed_agent() {
    if (is_about_fencing()) {
      const auto agent = resolve_fence_agent(shell_.agents(), line_.args[1], "");
      return agent ? std::optional{*agent} : std::nullopt;
    }
    const auto resolved = resolve_agent(shell_.agents(), line_.args[1], "");
    return resolved ? std::optional{resolved->agent} : std::nullopt;
  }

  /// The agent of the resource or fence device that the first argument names.
  std::optional<AgentRef> configured_agent() {
    const auto view = shell_.view();
    if (!view) return std::nullopt;
    const ClusterConfig& config = (*view)->effective;
    if (const Primitive* primitive = config.primitive(line_.args[0])) return primitive->agent;
    if (const FenceDevice* device = config.device(line_.args[0])) return AgentRef{"stonith", "", device->agent};
    return std::nullopt;
  }

  Shell& shell_;
  BegunLine line_;
  std::set<std::string> found_;
};

}  // namespace

Outcome<Exit> completion(Shell& shell, const Invocation& call) {
  for (const auto& [name, script] : completion_scripts) {
    if (name != call.args[0]) continue;
    shell.out(script);
    return Exit::ok;
  }
  return usage_failure(formatted("no completion for {}", cited(call.args[0])), "bash or zsh");
}

Outcome<Exit> complete(Shell& shell, const Invocation& call) {
  Completer completer{shell, read_begun_line(call.args)};
  for (const std::string& candidate : completer.candidates()) shell.out(candidate + "\n");
  return Exit::ok;
}

}  // namespace duet::cli
