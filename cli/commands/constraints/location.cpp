// SPDX-License-Identifier: Apache-2.0
// constraint location: prefers, avoids and add.
#include <fmt/core.h>

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/constraints/constraint_rule.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"

namespace duet::cli {

namespace {

Outcome<Exit> add_location(Shell& shell, const Invocation& call, std::vector<LocationConstraint> constraints,
                           std::vector<ConfigEdit> edits = {}) {
  auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  const auto& known = (*view)->effective.locations;
  for (auto& constraint : constraints) {
    const auto same =
        std::find_if(known.begin(), known.end(), [&](const auto& item) { return item.id == constraint.id; });
    if (same != known.end() && *same == constraint) continue;
    if (same != known.end()) {
      return failure({.code = Exit::exists,
                      .id = "E07",
                      .what = fmt::format("constraint {} exists with other settings", constraint.id),
                      .fix = fmt::format("first: duet constraint delete {}", constraint.id),
                      .subject = constraint.id});
    }
    edits.emplace_back(AddLocation{std::move(constraint)});
  }
  if (edits.empty()) return unchanged(shell);
  return submit(shell, call, {.body = std::move(edits)});
}

/// `prefers NODE[=SCORE]...` and `avoids NODE[=SCORE]...`
Outcome<LocationConstraint> location_of(const ClusterConfig& config, const std::string& resource,
                                        const std::string& word, bool avoid) {
  const auto equals = word.find('=');
  auto node = find_node(config, std::string_view{word}.substr(0, equals));
  if (!node) return tl::unexpected(node.error());
  Score score = Score::infinity();
  if (equals != std::string::npos) {
    auto parsed = to_score(std::string_view{word}.substr(equals + 1));
    if (!parsed) return tl::unexpected(parsed.error());
    score = *parsed;
  }
  if (avoid) score = -score;
  const std::string id = fmt::format("location-{}-{}-{}", resource, config.node_name(*node), score.text());
  return LocationConstraint{id, resource, *node, score};
}

/// Returns whether resource-discovery is exclusive.
Outcome<bool> set_location_options(Shell& shell, LocationConstraint& constraint,
                                   const std::vector<std::string>& words) {
  Outcome<bool> exclusive = false;
  for (const std::string& word : words) {
    const std::string value = word.substr(word.find('=') + 1);
    if (word.starts_with("role=")) {
      const auto role = to_role(value);
      if (!role) return tl::unexpected(role.error());
      constraint.role = *role;
    } else if (word.starts_with("resource-discovery=")) {
      exclusive = is_exclusive_discovery(shell, value);
    } else {
      const auto score = to_score(word.starts_with("score=") ? value : word);
      if (!score) return tl::unexpected(score.error());
      constraint.score = *score;
    }
  }
  return exclusive;
}

/// A resource runs only on its exclusive nodes: the first one bans it from the other, and the second lifts that ban.
void make_exclusive(Shell& shell, const ClusterConfig& config, const LocationConstraint& wanted,
                    std::vector<LocationConstraint>& added, std::vector<ConfigEdit>& deletions) {
  for (const LocationConstraint& known : config.locations) {
    if (known.resource != wanted.resource || known.node != wanted.node || !known.id.ends_with("-exclusive")) continue;
    deletions.emplace_back(DeleteConstraints{{known.id}});
    return;
  }
  for (const Node& node : config.nodes) {
    if (node.id == wanted.node) continue;
    added.push_back({wanted.id + "-exclusive", wanted.resource, node.id, Score::minus_infinity()});
    shell.note(fmt::format("Note: the constraint {} keeps {} off {}\n", added.back().id, wanted.resource, node.name));
  }
}

}  // namespace

Outcome<Exit> location_set(Shell& shell, const Invocation& call) {
  if (call.args.empty()) return location_show(shell, call);
  auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  const ClusterConfig& config = (*view)->effective;
  if (call.args.size() > 1 && call.args[1] == "rule") return location_rule(shell, call);
  if (call.args.size() < 3 || (call.args[1] != "prefers" && call.args[1] != "avoids")) {
    return usage_failure("a location constraint is: RESOURCE prefers|avoids NODE[=SCORE]",
                         "duet constraint location VIP prefers server1=100");
  }
  const auto ids = located_resources(shell, config, call.args[0]);
  if (!ids) return tl::unexpected(ids.error());
  const bool avoid = call.args[1] == "avoids";
  std::vector<LocationConstraint> constraints;
  for (const ObjectId& resource : *ids) {
    for (std::size_t i = 2; i < call.args.size(); ++i) {
      auto one = location_of(config, resource, call.args[i], avoid);
      if (!one) return tl::unexpected(one.error());
      const std::string name = config.node_name(one->node);
      if ((one->score.is_infinity() || one->score.is_minus_infinity()) && config.device(resource) == nullptr) {
        shell.note(fmt::format("Note: this {} {} {}; use {}=100 for a preference\n", avoid ? "keeps" : "pins", resource,
                               (avoid ? "off " : "to ") + name, name));
      }
      constraints.push_back(std::move(*one));
    }
  }
  return add_location(shell, call, std::move(constraints));
}

Outcome<Exit> location_add(Shell& shell, const Invocation& call) {
  auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  const ClusterConfig& config = (*view)->effective;
  if (auto good = check_id(call.args[0], "constraint"); !good) return tl::unexpected(good.error());
  const auto ids = located_resources(shell, config, call.args[1]);
  if (!ids) return tl::unexpected(ids.error());
  auto node = find_node(config, call.args[2]);
  if (!node) return tl::unexpected(node.error());
  LocationConstraint constraint{call.args[0], "", *node, Score::infinity()};
  const auto exclusive = set_location_options(shell, constraint, call.args_from(3));
  if (!exclusive) return tl::unexpected(exclusive.error());
  std::vector<LocationConstraint> constraints;
  std::vector<ConfigEdit> deletions;
  for (const ObjectId& id : *ids) {
    constraint.resource = id;
    if (call.args[1].starts_with("regexp%")) constraint.id = call.args[0] + "-" + id;
    if (std::ranges::count(config.locations, constraint) > 0) continue;
    constraints.push_back(constraint);
    if (*exclusive) make_exclusive(shell, config, constraint, constraints, deletions);
  }
  return add_location(shell, call, std::move(constraints), std::move(deletions));
}

}  // namespace duet::cli
