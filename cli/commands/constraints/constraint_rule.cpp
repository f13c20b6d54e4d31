// SPDX-License-Identifier: Apache-2.0
// Location rules at the command line, and the parts that all constraint commands share.
#include "cli/commands/constraints/constraint_rule.hpp"

#include <algorithm>
#include <set>

#include "cli/commands/handlers.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/patterns.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/operating_state.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

/// pcs 0.12 takes the expression as one argument; older versions take it as separate words.
Outcome<std::string> rule_expression(const std::vector<std::string>& words) {
  std::string text;
  for (const std::string& word : words) {
    const bool is_value = words.size() > 1 && (word.empty() || word.find_first_of(" \t") != std::string::npos);
    text += (is_value ? rule_word(word) : word) + ' ';
  }
  const auto rule = parse_rule(text);
  if (rule) return rule_text(*rule);
  return failure({.code = Exit::usage, .what = rule.error().what, .why = rule.error().why, .fix = rule.error().fix});
}

Outcome<void> set_rule_options(LocationRule& rule, Attributes options) {
  if (options.contains("score") && options.contains("score-attribute")) {
    return usage_failure("score and score-attribute cannot be used together");
  }
  if (options.contains("constraint-id")) options["id"] = options["constraint-id"];
  for (const auto& [name, value] : options) {
    if (name == "id" || name == "constraint-id") {
      DUET_TRY(check_constraint_id(value));
      rule.id = value;
    } else if (name == "score") {
      rule.score = DUET_TRY(to_score(value));
    } else if (name == "score-attribute") {
      rule.score_attribute = value;
    } else if (name == "role") {
      rule.role = DUET_TRY(to_role(value));
    } else {
      return usage_failure(formatted("{} is not an option of a rule", cited(name)), "id, role, score, score-attribute");
    }
  }
  return {};
}

/// pcs exports a ban or move with a lifetime as the rule `#uname eq [string] NODE and date lt END`. Absent for another.
Outcome<std::optional<LocationConstraint>> as_expiring(Shell& shell, const ClusterConfig& config,
                                                       const LocationRule& rule,
                                                       const std::vector<std::string>& typed) {
  std::vector<std::string> words = split_at_blanks(join(typed, " "));
  if (words.size() == 8 && words[2] == "string") words.erase(words.begin() + 2);
  if (!is_ban_or_move(rule.id) || !rule.score_attribute.empty() || words.size() != 7 ||
      join(words, " ") != formatted("#uname eq {} and date lt {}", words[2], words[6]))
    return std::nullopt;
  const auto lifetime = lifetime_until(words[6], shell.machine().unix_ms());
  if (!lifetime) return std::nullopt;
  const NodeId node = DUET_TRY(find_node(config, words[2]));
  return LocationConstraint{rule.id, rule.resource, node, rule.score, *lifetime, rule.role};
}

/// `words` are the options and the expression. With `is_pattern`, each rule's id ends with that of its resource.
Outcome<Exit> add_rules(Shell& shell, const Invocation& call, const std::vector<ObjectId>& ids, bool is_pattern,
                        const std::vector<std::string>& words) {
  const auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const auto is_option = [](const std::string& word) { return word.find('=') < word.find(' '); };
  const auto expression_begins = std::ranges::find_if_not(words, is_option);
  auto options = DUET_TRY(parse_attributes({words.begin(), expression_begins}, true));
  const std::vector<std::string> expression{expression_begins, words.end()};
  if (const auto discovery = options.extract("resource-discovery")) {
    if (DUET_TRY(is_exclusive_discovery(shell, discovery.mapped()))) {
      return usage_failure("a rule cannot have resource-discovery=exclusive",
                           "add the opposite rule with score=-INFINITY");
    }
  }
  std::vector<ConfigEdit> edits;
  for (const ObjectId& id : ids) {
    LocationRule rule{"", id, "", Score::infinity()};
    DUET_TRY(set_rule_options(rule, options));
    if (is_pattern && !rule.id.empty()) rule.id += "-" + id;
    if (const auto expiring = DUET_TRY(as_expiring(shell, config, rule, expression))) {
      expiring->lifetime == Duration{0} ? shell.warn(rule.id + " has expired, and is left out")
                                        : void(edits.emplace_back(AddLocation{*expiring}));
      continue;
    }
    rule.expression = DUET_TRY(rule_expression(expression));
    if (is_pattern && (rule.expression + rule.score_attribute).contains('%')) {
      return usage_failure("duet cannot put a part of the resource's id into a rule", "add a rule for each resource");
    }
    if (rule.id.empty()) rule.id = free_constraint_id(config, "location-" + id);
    edits.emplace_back(AddLocationRule{rule});
  }
  return edits.empty() ? unchanged_config(shell, call) : submit(shell, call, {.body = std::move(edits)});
}

}  // namespace

Outcome<ResourceRole> to_role(std::string_view text) {
  if (const auto role = parse_role(text)) return *role;
  return usage_failure(formatted("{} is not a role", cited(text)), "Started, Promoted or Unpromoted");
}

std::string free_constraint_id(const ClusterConfig& config, const std::string& base) {
  std::set<std::string_view> used;
  const auto add = [&](const auto& constraints) {
    for (const auto& item : constraints) {
      if (item.id.starts_with(base)) used.insert(item.id);
    }
  };
  add(config.locations);
  add(config.rules);
  add(config.orders);
  add(config.colocations);
  std::string id = base;
  for (int n = 1; used.contains(id); ++n) id = formatted("{}-{}", base, n);
  return id;
}

std::vector<ConfigEdit> rule_edits(const ClusterConfig& config, std::vector<LocationRule> wanted) {
  if (wanted == config.rules) return {};
  std::vector<ObjectId> outdated;
  for (const LocationRule& rule : config.rules) {
    if (!std::ranges::contains(wanted, rule)) outdated.push_back(rule.id);
  }
  std::vector<ConfigEdit> edits;
  if (!outdated.empty()) edits.emplace_back(DeleteConstraints{std::move(outdated)});
  for (LocationRule& rule : wanted) {
    if (!std::ranges::contains(config.rules, rule)) edits.emplace_back(AddLocationRule{std::move(rule)});
  }
  return edits;
}

Outcome<void> set_order_options(Shell& shell, OrderConstraint& order, const Attributes& options) {
  for (const auto& [name, value] : options) {
    if (name == "kind") {
      const auto kind = enum_from_text<OrderKind>(value);
      if (!kind) return usage_failure(formatted("{} is not a kind", cited(value)), "Mandatory, Optional or Serialize");
      order.kind = *kind;
    } else if (name == "score" && !options.contains("kind")) {
      const auto score = DUET_TRY(to_score(value));
      order.kind = score == Score{0} ? OrderKind::optional : OrderKind::mandatory;
    } else if (name == "symmetrical") {
      const auto on = parse_bool(value);
      if (!on) return usage_failure(formatted("symmetrical {} is neither true nor false", cited(value)));
      order.symmetrical = *on;
    } else if (name == "id") {
      DUET_TRY(check_constraint_id(value));
      order.id = value;
    } else if (name == "require-all" && parse_bool(value)) {
      shell.warn("require-all has no effect: after a clone, one running instance is enough");
    } else {
      return usage_failure(formatted("{} is not an option of an order constraint", cited(name)),
                           "kind or score, symmetrical, id");
    }
  }
  return {};
}

Outcome<std::vector<ObjectId>> located_resources(Shell& shell, const ClusterConfig& config, const std::string& word) {
  auto ids = resources_named(config, word);
  if (ids && is_pattern_word(word)) {
    shell.warn("the pattern becomes a constraint for each resource that matches now: " + join(*ids, ", "),
               "repeat the command after you have created another one");
  }
  return ids;
}

Outcome<bool> is_exclusive_discovery(Shell& shell, const std::string& value) {
  if (value == "always") return false;
  if (value != "never" && value != "exclusive") {
    return usage_failure(formatted("{} is not a value of resource-discovery", cited(value)),
                         "always, never or exclusive");
  }
  shell.warn("resource-discovery: duet still probes both nodes, and missing software there is no failure");
  return value == "exclusive";
}

Outcome<Exit> location_rule(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const auto ids = DUET_TRY(located_resources(shell, config, call.args[0]));
  return add_rules(shell, call, ids, is_pattern_word(call.args[0]), call.args_from(2));
}

Outcome<Exit> rule_add(Shell& shell, const Invocation& call) {
  const auto view = DUET_TRY(shell.view());
  const std::string& first = call.args[0];
  std::vector<ObjectId> of_pattern;
  for (const LocationRule& rule : view->effective.rules) {
    if (rule.id == first) return add_rules(shell, call, {rule.resource}, false, call.args_from(1));
    if (rule.id.starts_with(first) && rule.id == first + "-" + rule.resource) of_pattern.push_back(rule.resource);
  }
  if (!of_pattern.empty()) return add_rules(shell, call, of_pattern, true, call.args_from(1));
  return failure({.code = Exit::not_found,
                  .what = formatted("no location rule {}", cited(first)),
                  .fix = "name the resource instead: duet constraint location RESOURCE rule EXPRESSION",
                  .subject = first.substr(0, 64)});
}

}  // namespace duet::cli
