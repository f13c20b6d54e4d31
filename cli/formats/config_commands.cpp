// SPDX-License-Identifier: Apache-2.0
// The configuration as commands: for --output-format=cmd and for differences between commits.

#include <algorithm>
#include <set>

#include "cli/formats/alert_text.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/config/alerts.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

std::string pair_words(const Attributes& attributes, Secrets secrets) {
  std::string text;
  for (const auto& [name, value] : attributes) {
    const bool hidden = secrets == Secrets::hidden && is_secret(name);
    text += " " + shell_word(name + "=" + (hidden ? "-" : value));
  }
  return text;
}

/// `op` words of all operations. `create` adds a monitor if there is none, even with --no-default-ops.
std::string operation_words(const std::vector<Operation>& operations) {
  std::string text;
  for (const auto& operation : operations) {
    text += formatted(" op {}", shell_word(operation.action));
    for (const auto& [name, value] : operation_options(operation)) text += " " + shell_word(name + "=" + value);
  }
  return text;
}

std::string role_word(std::string_view name, ResourceRole role) {
  return role == ResourceRole::started ? "" : formatted(" {}={}", name, to_string(role));
}

class CommandWriter {
 public:
  CommandWriter(const ClusterConfig& config, const std::vector<std::string>& ids, Secrets secrets = Secrets::hidden)
      : config_{config}, ids_{ids}, secrets_{secrets} {}

  std::vector<std::string> run() {
    if (ids_.empty()) head();
    for (const auto& item : config_.primitives) {
      if (wanted(item.id)) primitive(item);
    }
    for (const auto& group : config_.groups) {
      if (!wanted(group.id)) continue;
      add(formatted("resource group add {} {}", group.id, join(group.members, " ")));
      const Attributes meta = early_meta(group.id, typed_meta(group));
      if (!meta.empty()) add(formatted("resource meta {}{}", group.id, pairs(meta)));
    }
    for (const std::string& words : scripts_) add(words);
    for (const auto& clone : config_.clones) {
      if (wanted(clone.id))
        add(formatted("resource clone {} {}{} --no-default-ops", clone.child, clone.id, pairs(clone.meta)));
    }
    for (const auto& device : config_.devices) {
      if (!wanted(device.id)) continue;
      std::string text = formatted("stonith create {} {}{}{}", device.id, shell_word(device.agent),
                                   pairs(device.parameters), operation_words(device.operations));
      if (!device.meta.empty()) text += " meta" + pairs(device.meta);
      add(text);
      if (!std::ranges::contains(device.operations, "monitor", &Operation::action))
        add(formatted("stonith op delete {} monitor", device.id));
    }
    if (ids_.empty()) {
      constraints();
      for (const std::string& words : commands_of_alerts(config_.alerts, secrets_)) add(words);
    }
    for (const std::string& words : stateless_) add(words);
    return std::move(lines_);
  }

 private:
  void add(const std::string& words) { lines_.push_back("duet " + words); }

  [[nodiscard]] std::string pairs(const Attributes& attributes) const { return pair_words(attributes, secrets_); }

  /// Trackers and notify scripts have commands of their own.
  void take_scripts(const ObjectId& id, Attributes& meta) {
    std::erase_if(meta, [&](const auto& item) {
      const auto& [name, value] = item;
      if (!is_script_meta(name) || script_meta_fault(name, value)) return false;
      const std::string words = name == notify_scripts_name
                                    ? "notify " + id
                                    : formatted("track {} {}", id, name.substr(tracker_prefix.size()));
      scripts_.push_back("resource " + words + pairs(read_settings(value).value_or(Attributes{})));
      return true;
    });
  }

  /// A stateless service is accepted only once it is complete, and the part with its address first.
  Attributes early_meta(const ObjectId& id, Attributes meta) {
    take_scripts(id, meta);
    if (!is_marked_stateless(meta)) return meta;
    const bool has_address = std::ranges::any_of(primitives_of(config_, id), [this](const ObjectId& member) {
      return config_.primitive(member)->agent.address_parameter() != nullptr;
    });
    Attributes late;
    for (const char* name : {"requires", stateless_mark_name}) late.insert(meta.extract(name));
    stateless_.insert(has_address ? stateless_.begin() : stateless_.end(), "resource meta " + id + pairs(late));
    return meta;
  }

  /// Named itself, or part of a named group or clone.
  [[nodiscard]] bool wanted(const std::string& id) const {
    if (ids_.empty() || std::ranges::contains(ids_, id)) return true;
    const Group* group = config_.group_of(id);
    return (group != nullptr && std::ranges::contains(ids_, group->id)) ||
           std::ranges::contains(ids_, outermost(config_, id));
  }

  void head() {
    if (!config_.properties.empty()) add("property set" + pairs(config_.properties));
    if (!config_.resource_defaults.empty()) add("resource defaults update" + pairs(config_.resource_defaults));
    if (!config_.operation_defaults.empty()) add("resource op defaults update" + pairs(config_.operation_defaults));
    for (const auto& node : config_.nodes) {
      if (!node.attributes.empty())
        add(formatted("node attribute {}{}", shell_word(node.name), pairs(node.attributes)));
    }
  }

  void primitive(const Primitive& item) {
    std::string text = formatted("resource create {} {}{}{}", item.id, shell_word(item.agent.text()),
                                 pairs(item.parameters), operation_words(item.operations));
    if (const Attributes meta = early_meta(item.id, item.meta); !meta.empty()) text += " meta" + pairs(meta);
    add(text + " --no-default-ops");
    const auto is_monitor = [](const Operation& one) { return one.action == "monitor" && !watches_stopped(one); };
    if (std::ranges::none_of(item.operations, is_monitor))
      add(formatted("resource op delete {} monitor role=Started", item.id));
  }

  void constraints() {
    for (const auto& level : config_.levels) {
      add(formatted("stonith level add {} {} {}", level.level, shell_word(config_.node_name(level.target)),
                    join(level.devices, " ")));
    }
    for (const auto& item : config_.locations) {
      if (item.lifetime != Duration{0}) {  // only these two commands give one
        add(formatted("resource {} {} {} lifetime={}{}",
                      item.score.is_minus_infinity() ? "ban" : "move-with-constraint", item.resource,
                      shell_word(config_.node_name(item.node)), format_duration(item.lifetime),
                      item.role == ResourceRole::promoted ? " --promoted" : ""));
        continue;
      }
      add(formatted("constraint location add {} {} {} {}{}", item.id, item.resource,
                    shell_word(config_.node_name(item.node)), item.score.text(), role_word("role", item.role)));
    }
    for (const auto& item : config_.rules) {
      const std::string score =
          item.score_attribute.empty() ? "score=" + item.score.text() : "score-attribute=" + item.score_attribute;
      add(formatted("constraint location {} rule id={}{} {} {}", item.resource, item.id, role_word("role", item.role),
                    shell_word(score), shell_word(item.expression)));
    }
    for (const auto& item : config_.orders) {
      add(formatted("constraint order {} {} then {} {} kind={} symmetrical={} id={}", to_string(item.first_action),
                    item.first, to_string(item.then_action), item.then, to_string(item.kind),
                    item.symmetrical ? "true" : "false", item.id));
    }
    for (const auto& item : config_.colocations) {
      add(formatted("constraint colocation add {} with {} {} id={}{}{}", item.resource, item.with, item.score.text(),
                    item.id, role_word("rsc-role", item.role), role_word("with-rsc-role", item.with_role)));
    }
  }

  const ClusterConfig& config_;
  const std::vector<std::string>& ids_;
  Secrets secrets_;
  std::vector<std::string> lines_;
  std::vector<std::string> scripts_;
  std::vector<std::string> stateless_;  ///< the commands that come last
};

}  // namespace

ClusterConfig for_export(ClusterConfig config) {
  config.alerts = exported_alerts(std::move(config.alerts));
  return config;
}

std::vector<std::string> config_commands(const ClusterConfig& config, const std::vector<std::string>& ids) {
  return CommandWriter{config, ids}.run();
}

CommandDifference command_difference(const ClusterConfig& before, const ClusterConfig& after) {
  // Compared with their secrets, shown without: that another password is another configuration must not be lost.
  const std::vector<std::string> all;
  const auto old_lines = CommandWriter{before, all, Secrets::shown}.run();
  const auto new_lines = CommandWriter{after, all, Secrets::shown}.run();
  const auto only_in = [](const std::vector<std::string>& lines, const std::vector<std::string>& others,
                          const std::vector<std::string>& shown) {
    const std::set<std::string_view> known{others.begin(), others.end()};
    std::vector<std::string> left;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (!known.contains(lines[i])) left.push_back(on_one_line(shown[i]));
    }
    return left;
  };
  return {only_in(old_lines, new_lines, config_commands(for_export(before), all)),
          only_in(new_lines, old_lines, config_commands(for_export(after), all))};
}

std::string difference_text(const CommandDifference& difference) {
  std::string text;
  for (const auto& line : difference.removed) text += "- " + line + "\n";
  for (const auto& line : difference.added) text += "+ " + line + "\n";
  return text;
}

}  // namespace duet::cli
