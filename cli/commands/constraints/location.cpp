// SPDX-License-Identifier: Apache-2.0
// constraint location: prefers, avoids and add.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/constraints/constraint_rule.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/exclusive.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/base/crc32c.hpp"
#include "core/base/format.hpp"
#include "core/model/config/rule.hpp"

namespace duet::cli {

namespace {

/// A resource has one plain constraint for each node and role, so a pattern is stored as rules, which add to it.
LocationRule as_rule(const ClusterConfig& config, const LocationConstraint& one) {
  return {one.id, one.resource, "#uname eq " + rule_word(config.node_name(one.node)), one.score, {}, one.role};
}

void note_replaced(Shell& shell, const ClusterConfig& config, const std::vector<ConfigEdit>& edits) {
  const auto after = apply_edits(config, edits, true);
  if (!after) return;
  for (const LocationConstraint& known : config.locations) {
    if (std::ranges::contains(after->locations, known)) continue;
    shell.note(formatted("Note: this replaces the constraint {} (score {})\n", known.id, known.score.text()));
  }
}

Outcome<Exit> add_location(Shell& shell, const Invocation& call, std::vector<LocationConstraint> constraints,
                           std::vector<LocationRule> rules) {
  auto view = DUET_TRY(shell.view());
  const auto& known = view->effective.locations;
  std::vector<ConfigEdit> edits = rule_edits(view->effective, std::move(rules));
  for (auto& constraint : constraints) {
    const auto same =
        std::find_if(known.begin(), known.end(), [&](const auto& item) { return item.id == constraint.id; });
    if (same != known.end() && *same == constraint) continue;
    if (same != known.end()) {
      return failure({.code = Exit::exists,
                      .id = "E07",
                      .what = formatted("constraint {} exists with other settings", constraint.id),
                      .fix = formatted("first: duet constraint delete {}", constraint.id),
                      .subject = constraint.id});
    }
    edits.emplace_back(AddLocation{std::move(constraint)});
  }
  if (edits.empty()) return unchanged_config(shell, call);
  if (shell.draft == nullptr) note_replaced(shell, view->effective, edits);
  return submit(shell, call, {.body = std::move(edits)});
}

/// `prefers NODE[=SCORE]...` and `avoids NODE[=SCORE]...`
Outcome<LocationConstraint> location_of(const ClusterConfig& config, const std::string& resource,
                                        const std::string& word, bool avoid) {
  const auto equals = word.find('=');
  auto node = DUET_TRY(find_node(config, std::string_view{word}.substr(0, equals)));
  Score score = Score::infinity();
  if (equals != std::string::npos) {
    score = DUET_TRY(to_score(std::string_view{word}.substr(equals + 1)));
  }
  if (avoid) score = -score;
  const std::string id = formatted("location-{}-{}-{}", resource, config.node_name(node), score.text());
  return LocationConstraint{id, resource, node, score};
}

/// Returns whether resource-discovery is exclusive.
Outcome<bool> set_location_options(Shell& shell, LocationConstraint& constraint,
                                   const std::vector<std::string>& words) {
  Outcome<bool> exclusive = false;
  for (const std::string& word : words) {
    const std::string value = word.substr(word.find('=') + 1);
    if (word.starts_with("role=")) {
      constraint.role = DUET_TRY(to_role(value));
    } else if (word.starts_with("resource-discovery=")) {
      exclusive = is_exclusive_discovery(shell, value);
    } else {
      constraint.score = DUET_TRY(to_score(word.starts_with("score=") ? value : word));
    }
  }
  return exclusive;
}

/// As in pcs, the new rule replaces an earlier one for the same pattern and node.
void add_for_pattern(const ClusterConfig& config, const std::string& pattern, LocationConstraint one,
                     std::vector<LocationRule>& rules) {
  one.id = formatted("location-{}-{}-{:08x}", one.resource, config.node_name(one.node), crc32c(as_bytes(pattern)));
  std::erase_if(rules, [&](const LocationRule& rule) { return rule.id == one.id; });
  rules.push_back(as_rule(config, one));
}

void add_exclusive(Shell& shell, const ClusterConfig& config, const LocationConstraint& one,
                   std::vector<LocationRule>& rules) {
  const std::string node = config.node_name(one.node);
  LocationRule rule = exclusive_rule(one.id, one.resource, node);
  if (std::ranges::contains(rules, rule.id, &LocationRule::id)) return;
  shell.note(formatted("Note: the rule {} keeps {} on {}, unless the other node is exclusive too\n", rule.id,
                       one.resource, node));
  rules.push_back(std::move(rule));
  settle_exclusive(rules);
}

}  // namespace

Outcome<Exit> location_set(Shell& shell, const Invocation& call) {
  if (call.args.empty()) return location_show(shell, call);
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  if (call.args.size() > 1 && call.args[1] == "rule") return location_rule(shell, call);
  if (call.args.size() < 3 || (call.args[1] != "prefers" && call.args[1] != "avoids")) {
    return usage_failure("a location constraint is: RESOURCE prefers|avoids NODE[=SCORE]",
                         "duet constraint location VIP prefers server1=100");
  }
  const auto ids = DUET_TRY(located_resources(shell, config, call.args[0]));
  const bool avoid = call.args[1] == "avoids";
  std::vector<LocationConstraint> constraints;
  std::vector<LocationRule> rules = config.rules;
  for (const ObjectId& resource : ids) {
    for (std::size_t i = 2; i < call.args.size(); ++i) {
      auto one = DUET_TRY(location_of(config, resource, call.args[i], avoid));
      const std::string name = config.node_name(one.node);
      if ((one.score.is_infinity() || one.score.is_minus_infinity()) && config.device(resource) == nullptr) {
        shell.note(formatted("Note: this {} {} {}; use {}=100 for a preference\n", avoid ? "keeps" : "pins", resource,
                             (avoid ? "off " : "to ") + name, name));
      }
      if (is_pattern_word(call.args[0])) {
        add_for_pattern(config, call.args[0], std::move(one), rules);
      } else {
        constraints.push_back(std::move(one));
      }
    }
  }
  return add_location(shell, call, std::move(constraints), std::move(rules));
}

Outcome<Exit> location_add(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  DUET_TRY(check_constraint_id(call.args[0]));
  const auto ids = DUET_TRY(located_resources(shell, config, call.args[1]));
  auto node = DUET_TRY(find_node(config, call.args[2]));
  LocationConstraint constraint{call.args[0], "", node, Score::infinity()};
  const auto exclusive = DUET_TRY(set_location_options(shell, constraint, call.args_from(3)));
  std::vector<LocationConstraint> constraints;
  std::vector<LocationRule> rules = config.rules;
  for (const ObjectId& id : ids) {
    constraint.resource = id;
    if (is_pattern_word(call.args[1])) {
      constraint.id = call.args[0] + "-" + id;
      rules.push_back(as_rule(config, constraint));
    } else {
      constraints.push_back(constraint);
    }
    if (exclusive) add_exclusive(shell, config, constraint, rules);
  }
  return add_location(shell, call, std::move(constraints), std::move(rules));
}

}  // namespace duet::cli
