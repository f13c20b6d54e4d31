// SPDX-License-Identifier: Apache-2.0
// constraint order and colocation, and the deletion of any constraint.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/constraints/constraint_rule.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/constraint_text.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/exclusive.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/options.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

/// An id may be there twice: `order delete VIP haproxy` finds the order between the two by each of them.
Outcome<Exit> delete_constraints(Shell& shell, const Invocation& call, std::vector<std::string> ids) {
  std::sort(ids.begin(), ids.end());
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  auto view = DUET_TRY(shell.view());
  ClusterConfig after = view->effective;
  std::erase_if(after.rules, [&](const LocationRule& rule) { return std::ranges::binary_search(ids, rule.id); });
  std::vector<LocationRule> rules = after.rules;
  settle_exclusive(rules);
  std::vector<ConfigEdit> edits = rule_edits(after, std::move(rules));
  edits.insert(edits.begin(), DeleteConstraints{std::move(ids)});
  return submit(shell, call, {.body = std::move(edits)});
}

}  // namespace

Outcome<Exit> location_delete(Shell& shell, const Invocation& call) {
  return constraint_delete(shell, call);
}

namespace {

struct OrderSide {
  OrderAction action = OrderAction::start;
  std::string id;
};

/// [ACTION] ID at `position`, which is moved on.
Outcome<OrderSide> order_side(const ClusterConfig& config, const std::vector<std::string>& words,
                              std::size_t& position) {
  OrderSide side;
  if (position >= words.size()) return usage_failure("an order is: [ACTION] A then [ACTION] B");
  if (const auto action = enum_from_text<OrderAction>(words[position]);
      action && to_string(*action) == words[position]) {
    side.action = *action;
    ++position;
  }
  if (position >= words.size()) return usage_failure("an order is: [ACTION] A then [ACTION] B");
  side.id = words[position++];
  DUET_TRY(need(config, side.id, Wanted::resource));
  return side;
}

/// Takes the roles out of `[ROLE] A with [ROLE] B ... [rsc-role=ROLE] [with-rsc-role=ROLE]`. An id wins over a role.
Outcome<void> take_roles(const ClusterConfig& config, std::vector<std::string>& words,
                         ColocationConstraint& constraint) {
  std::vector<std::string> rest;
  for (const std::string& word : words) {
    const auto pair = name_value(word);
    const bool is_option = pair && (pair->first == "rsc-role" || pair->first == "with-rsc-role");
    const bool is_word =
        (rest.empty() || rest.back() == "with") && parse_role(word) && !need(config, word, Wanted::resource);
    if (!is_option && !is_word) {
      rest.push_back(word);
      continue;
    }
    const auto role = DUET_TRY(to_role(is_option ? pair->second : word));
    ((is_option ? pair->first == "rsc-role" : rest.empty()) ? constraint.role : constraint.with_role) = role;
  }
  words = std::move(rest);
  return {};
}

/// Whether `typed` means the resource `stored` of a constraint. When pcs clones a resource, it gives the constraints to
/// the clone, so scripts use the clone's name from then on.
bool means_constrained(const ClusterConfig& config, const std::string& typed, const ObjectId& stored) {
  const Clone* clone = config.clone(typed);
  return stored == typed || (clone != nullptr && clone->child == stored);
}

/// The group or other mandatory colocation on which `critical` of the dependent resource acts too; empty if none.
std::string other_use_of_critical(const ClusterConfig& config, const ColocationConstraint& constraint) {
  const Group* group = config.group_of(constraint.resource);
  if (group != nullptr && group->members.front() != constraint.resource) return "group " + group->id;
  const std::vector<ObjectId> members = primitives_of(config, constraint.resource);
  for (const ColocationConstraint& other : config.colocations) {
    if (!other.score.is_infinity() || other.with == constraint.with) continue;
    for (const ObjectId& id : primitives_of(config, other.resource)) {
      if (std::ranges::contains(members, id)) return "constraint " + other.id;
    }
  }
  return {};
}

/// The edits that give influence= its effect. In Pacemaker it overrides the dependent resource's `critical` for one
/// colocation; Duet has only that meta attribute.
Outcome<std::vector<ConfigEdit>> influence_edits(Shell& shell, const ClusterConfig& config,
                                                 const ColocationConstraint& constraint, const std::string& value) {
  const auto wanted = parse_bool(value);
  if (!wanted) return usage_failure(formatted("influence {} is neither true nor false", cited(value)));
  const ObjectId& id = constraint.resource;
  std::vector<ConfigEdit> edits;
  if (!constraint.score.is_infinity()) {
    shell.warn(
        formatted("influence has no effect unless the score is INFINITY: {} is placed as without it", constraint.with));
    return edits;
  }
  std::vector<ObjectId> differing = primitives_of(config, id);
  std::erase_if(differing, [&](const ObjectId& member) {
    return resource_options(config, *config.primitive(member)).critical == *wanted;
  });
  if (differing.empty()) return edits;
  if (const std::string other = other_use_of_critical(config, constraint); !other.empty()) {
    return failure({.what = formatted("influence={} would also apply to {}", *wanted, other),
                    .why = formatted("duet stores it as the meta attribute critical of {}", id),
                    .fix = formatted("omit it, or first: duet resource meta {} critical={}", id, *wanted),
                    .subject = id});
  }
  // The primitives get the attribute, because their own values override those of a group or clone.
  const Attributes meta{{"critical", *wanted ? "true" : "false"}};
  for (const ObjectId& member : differing) edits.emplace_back(UpdateResource{member, {}, meta, {}});
  shell.warn(
      formatted("influence={0} is stored as the meta attribute critical={0} of {1}. It also applies to later "
                "colocations, and stays if this one is deleted",
                *wanted, join(differing, ", ")));
  return edits;
}

}  // namespace

Outcome<Exit> order_add(Shell& shell, const Invocation& call) {
  if (call.args.empty()) return order_show(shell, call);
  if (call.args[0] == "set") return order_sets(shell, call, call.args);
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  std::size_t position = 0;
  auto first = DUET_TRY(order_side(config, call.args, position));
  if (position >= call.args.size() || call.args[position] != "then") {
    return usage_failure("an order is: [ACTION] A then [ACTION] B", "duet constraint order VIP then haproxy");
  }
  ++position;
  auto then = DUET_TRY(order_side(config, call.args, position));
  OrderConstraint order;
  order.first = first.id;
  order.then = then.id;
  order.first_action = first.action;
  order.then_action = then.action;
  const Attributes options = DUET_TRY(parse_attributes(call.args_from(position), true));
  DUET_TRY(set_order_options(shell, order, options));
  if (order.id.empty()) {
    order.id = formatted("order-{}-{}-{}", order.first, order.then, ascii_lower(to_string(order.kind)));
    const auto has_other_actions = [&](const OrderConstraint& known) {
      return known.id == order.id &&
             (known.first_action != order.first_action || known.then_action != order.then_action);
    };
    if (std::ranges::any_of(config.orders, has_other_actions)) order.id = free_constraint_id(config, order.id);
  }
  for (const auto& known : config.orders) {
    const bool same = known.first == order.first && known.then == order.then &&
                      known.first_action == order.first_action && known.then_action == order.then_action &&
                      known.kind == order.kind && known.symmetrical == order.symmetrical;
    if (same) return unchanged_config(shell, call);
    if (known.id == order.id) {
      return failure({.code = Exit::exists,
                      .id = "E07",
                      .what = formatted("constraint {} exists with other settings", order.id),
                      .fix = formatted("first: duet constraint delete {}", order.id),
                      .subject = order.id});
    }
  }
  const std::string text =
      formatted("Adding {} {} (kind: {}) (Options: first-action={} then-action={})\n", order.first, order.then,
                to_string(order.kind), to_string(order.first_action), to_string(order.then_action));
  std::vector<ConfigEdit> edits{AddOrder{std::move(order)}};
  return submit(shell, call, {.body = std::move(edits), .stdout_text = text});
}

Outcome<Exit> order_delete(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  std::vector<std::string> ids;
  const ClusterConfig& config = view->effective;
  for (const auto& order : config.orders) {
    for (const auto& name : call.args) {
      if (order.id == name || means_constrained(config, name, order.first) ||
          means_constrained(config, name, order.then)) {
        ids.push_back(order.id);
      }
    }
  }
  if (ids.empty()) {
    return failure({.code = Exit::not_found,
                    .what = formatted("no order constraint for {}", cited(call.args[0])),
                    .fix = "duet constraint order --full"});
  }
  return delete_constraints(shell, call, std::move(ids));
}

Outcome<Exit> colocation_add(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  std::vector<std::string> words = call.args;
  ColocationConstraint constraint{"", "", "", Score::infinity()};
  DUET_TRY(take_roles(config, words, constraint));
  // pcs 0.9 also takes "A B".
  if (words.size() > 1 && words[1] != "with" && need(config, words[1], Wanted::resource)) {
    words.insert(words.begin() + 1, "with");
  }
  if (words.size() < 3 || words[1] != "with") {
    return usage_failure("a colocation is: A with B [SCORE]", "duet constraint colocation add haproxy with VIP");
  }
  for (const auto& id : {words[0], words[2]}) {
    DUET_TRY(need(config, id, Wanted::resource));
  }
  constraint.resource = words[0];
  constraint.with = words[2];
  std::optional<std::string> influence;
  for (std::size_t i = 3; i < words.size(); ++i) {
    std::string text = words[i];
    if (text.starts_with("id=")) {
      constraint.id = text.substr(3);
      DUET_TRY(check_constraint_id(constraint.id));
      continue;
    }
    if (text.starts_with("influence=")) {
      influence = text.substr(text.find('=') + 1);
      continue;
    }
    if (text.starts_with("score=")) text = text.substr(6);
    constraint.score = DUET_TRY(to_score(text));
  }
  if (constraint.id.empty()) {
    constraint.id = formatted("colocation-{}-{}-{}", constraint.resource, constraint.with, constraint.score.text());
    constraint.id = free_constraint_id(config, constraint.id);
  }
  Outcome<std::vector<ConfigEdit>> edits = std::vector<ConfigEdit>{};
  if (influence) edits = influence_edits(shell, config, constraint, *influence);
  if (!edits) return std::unexpected(edits.error());
  const auto is_same = [&](const ColocationConstraint& known) {
    return known.resource == constraint.resource && known.with == constraint.with && known.score == constraint.score &&
           known.role == constraint.role && known.with_role == constraint.with_role;
  };
  if (std::ranges::none_of(config.colocations, is_same)) edits->emplace_back(AddColocation{std::move(constraint)});
  if (edits->empty()) return unchanged_config(shell, call);
  return submit(shell, call, {.body = std::move(*edits)});
}

Outcome<Exit> colocation_delete(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  std::vector<std::string> ids;
  const bool with = call.args.size() == 3 && call.args[1] == "with";
  const std::string& second = call.args.size() > 1 ? call.args.back() : call.args[0];
  const ClusterConfig& config = view->effective;
  const auto are_named = [&](const ObjectId& one, const ObjectId& other) {
    return means_constrained(config, call.args[0], one) && means_constrained(config, second, other);
  };
  for (const auto& item : config.colocations) {
    const bool pair =
        (with || call.args.size() == 2) && (are_named(item.resource, item.with) || are_named(item.with, item.resource));
    if (pair || (call.args.size() == 1 && item.id == call.args[0])) ids.push_back(item.id);
  }
  if (ids.empty()) {
    return failure({.code = Exit::not_found,
                    .what = formatted("no colocation constraint for {}", cited(call.args[0])),
                    .fix = "duet constraint colocation --full"});
  }
  return delete_constraints(shell, call, std::move(ids));
}

Outcome<Exit> constraint_delete(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const auto known = constraint_ids(view->effective);
  for (const auto& id : call.args) {
    if (std::ranges::contains(known, id)) continue;
    std::vector<std::string> parts;
    std::ranges::copy_if(known, std::back_inserter(parts), [&](const auto& one) { return one.starts_with(id + "-"); });
    const std::string guess =
        parts.empty() ? did_you_mean(id, known)
                      : "if you mean the parts of a set or pattern: duet constraint delete " + join(parts, " ");
    return failure({.code = Exit::not_found,
                    .what = formatted("no constraint {}", cited(id)),
                    .fix = guess.empty() ? "all: duet constraint --full" : guess,
                    .subject = id.substr(0, 64)});
  }
  std::vector<std::string> ids = call.args;
  for (const auto& id : call.args) {
    if (std::ranges::contains(known, exclusive_id(id))) ids.push_back(exclusive_id(id));
  }
  return delete_constraints(shell, call, std::move(ids));
}

}  // namespace duet::cli
