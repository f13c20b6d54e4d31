// SPDX-License-Identifier: Apache-2.0
// The configuration as commands: for --output-format=cmd and for differences between commits.

#include <algorithm>
#include <optional>
#include <set>

#include "cli/formats/alert_text.hpp"
#include "cli/formats/command_lines.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/alerts.hpp"
#include "core/model/config/clone.hpp"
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

bool has_action(const std::vector<Operation>& operations, std::string_view action) {
  return std::ranges::any_of(operations,
                             [&](const Operation& one) { return one.action == action && !watches_stopped(one); });
}

/// What must be typed so that `create` completes it with `defaults` to `stored`; absent if it would add too much.
std::optional<std::vector<Operation>> without_defaults(std::vector<Operation> stored,
                                                       const std::vector<Operation>& defaults) {
  if (defaults.empty()) return std::nullopt;
  for (const Operation& one : defaults) {
    if (!has_action(stored, one.action)) return std::nullopt;
    if (std::ranges::count(stored, one.action, &Operation::action) == 1) std::erase(stored, one);
  }
  return stored;
}

std::string role_word(std::string_view name, ResourceRole role) {
  return role == ResourceRole::started ? "" : formatted(" {}={}", name, to_string(role));
}

class CommandWriter {
 public:
  CommandWriter(const ClusterConfig& config, const std::vector<std::string>& ids, Secrets secrets = Secrets::hidden,
                OwnOperations own = {})
      : config_{config}, ids_{ids}, secrets_{secrets}, own_{std::move(own)} {}

  std::vector<std::string> run() {
    if (ids_.empty()) head();
    for (const auto& item : config_.primitives) {
      if (wanted(item.id)) primitive(item);
    }
    for (const auto& group : config_.groups) {
      if (!wanted(group.id)) continue;
      add(formatted("resource group add {} {}", group.id, join(group.members, " ")));
      const Attributes meta = early_meta(group.id, group_meta(group));
      if (!meta.empty()) add(formatted("resource meta {}{}", group.id, pairs(meta)));
    }
    for (const std::string& words : scripts_) add(words);
    for (const auto& item : config_.clones) {
      if (wanted(item.id)) clone(item);
    }
    for (const auto& item : config_.devices) {
      if (wanted(item.id)) device(item);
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

  [[nodiscard]] bool is_short() const { return static_cast<bool>(own_); }

  [[nodiscard]] std::string operation_words(const std::vector<Operation>& operations) const {
    std::string text;
    for (const auto& operation : operations) {
      text += formatted(" op {}", shell_word(operation.action));
      auto options = operation_options(operation);
      // The interval comes first. Only a monitor has one by default, and an operation needs one option.
      if (is_short() && operation.action != "monitor" && operation.interval == Duration{0} && options.size() > 1)
        options.erase(options.begin());
      for (const auto& [name, value] : options) text += " " + shell_word(name + "=" + value);
    }
    return text;
  }

  [[nodiscard]] Attributes group_meta(const Group& group) const {
    Attributes meta = typed_meta(group);
    Attributes unmarked = meta;
    unmarked.erase(members_ordered_name);
    return is_short() && with_member_order(unmarked) == meta ? unmarked : meta;
  }

  /// The commands add the mark to `requires`, unless it is given. An empty one keeps them from that.
  void settle_stateless_mark(Attributes& meta) const {
    if (!requires_no_fencing(meta) || !cluster_options(config_).stonith_enabled) return;
    const auto mark = meta.try_emplace(stateless_mark_name).first;
    if (is_short() && mark->second == "true") meta.erase(mark);
  }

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
    const bool is_marked = is_marked_stateless(meta);
    settle_stateless_mark(meta);
    if (!is_marked) return meta;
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

  /// `create` adds a monitor if there is none, even with --no-default-ops.
  void primitive(const Primitive& item) {
    const auto typed = is_short() ? without_defaults(item.operations, own_(item.agent)) : std::nullopt;
    std::string text = formatted("resource create {} {}{}{}", item.id, shell_word(item.agent.text()),
                                 pairs(item.parameters), operation_words(typed.value_or(item.operations)));
    if (const Attributes meta = early_meta(item.id, item.meta); !meta.empty()) text += " meta" + pairs(meta);
    add(typed ? text : text + " --no-default-ops");
    if (!has_action(item.operations, "monitor")) add(formatted("resource op delete {} monitor role=Started", item.id));
  }

  void clone(const Clone& item) {
    const CloneOptions options = clone_options(ClusterConfig{}, item);
    const bool may_gain_operations = !is_short() || options.promotable || options.notify;
    add(formatted("resource clone {} {}{}{}", item.child, item.id, pairs(item.meta),
                  may_gain_operations ? " --no-default-ops" : ""));
  }

  void device(const FenceDevice& item) {
    const bool has_default = is_short() && item.operations == own_({"stonith", "", item.agent});
    std::string text = formatted("stonith create {} {}{}{}", item.id, shell_word(item.agent), pairs(item.parameters),
                                 has_default ? "" : operation_words(item.operations));
    if (!item.meta.empty()) text += " meta" + pairs(item.meta);
    add(text);
    if (!std::ranges::contains(item.operations, "monitor", &Operation::action))
      add(formatted("stonith op delete {} monitor", item.id));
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
      const bool has_kind = !is_short() || item.kind != OrderKind::mandatory;
      add(formatted("constraint order {} {} then {} {}{}{} id={}", to_string(item.first_action), item.first,
                    to_string(item.then_action), item.then, has_kind ? formatted(" kind={}", to_string(item.kind)) : "",
                    is_short() && item.symmetrical ? "" : formatted(" symmetrical={}", item.symmetrical), item.id));
    }
    for (const auto& item : config_.colocations) {
      add(formatted("constraint colocation add {} with {} {} id={}{}{}", item.resource, item.with, item.score.text(),
                    item.id, role_word("rsc-role", item.role), role_word("with-rsc-role", item.with_role)));
    }
  }

  const ClusterConfig& config_;
  const std::vector<std::string>& ids_;
  Secrets secrets_;
  OwnOperations own_;  ///< absent: nothing is left out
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

std::vector<std::string> short_commands(const ClusterConfig& config, const OwnOperations& own) {
  const std::vector<std::string> all;
  return CommandWriter{config, all, Secrets::hidden, own}.run();
}

CommandDifference command_difference(const ClusterConfig& before, const ClusterConfig& after,
                                     const OwnOperations& own) {
  // Compared with their secrets, shown without: that another password is another configuration must not be lost.
  const std::vector<std::string> all;
  const auto old_lines = CommandWriter{before, all, Secrets::shown, own}.run();
  const auto new_lines = CommandWriter{after, all, Secrets::shown, own}.run();
  const auto only_in = [](const std::vector<std::string>& lines, const std::vector<std::string>& others,
                          const std::vector<std::string>& shown) {
    const std::set<std::string_view> known{others.begin(), others.end()};
    std::vector<std::string> left;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (!known.contains(lines[i])) left.push_back(on_one_line(shown[i]));
    }
    return left;
  };
  return {only_in(old_lines, new_lines, short_commands(for_export(before), own)),
          only_in(new_lines, old_lines, short_commands(for_export(after), own))};
}

std::string difference_text(const CommandDifference& difference) {
  std::string text;
  const auto add = [&](std::string_view sign, const std::string& command) {
    const std::string lines = wrapped_command_text(command, sign.size());
    for (const std::string_view line : split(lines, '\n')) text += formatted("{}{}\n", sign, line);
  };
  for (const auto& command : difference.removed) add("- ", command);
  for (const auto& command : difference.added) add("+ ", command);
  return text;
}

}  // namespace duet::cli
