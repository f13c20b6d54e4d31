// SPDX-License-Identifier: Apache-2.0
// The order and colocation constraints of a CIB. Sets, tags and templates become constraints between pairs.

#include <algorithm>
#include <array>

#include "cli/formats/cib/reading.hpp"
#include "cli/words/resource_sets.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/config/constraint_id.hpp"
#include "core/model/config/members.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

std::optional<OrderAction> cib_action(CibReading& reading, const XmlElement& element, const std::string& attribute,
                                      OrderAction otherwise) {
  const auto action = element[attribute].empty() ? otherwise : enum_from_text<OrderAction>(element[attribute]);
  if (!action) reading.note(Fate::unsupported, element, cited(element[attribute]) + " is not an action of an order");
  return action;
}

/// The resources that `id` stands for. Fence devices are omitted, because they are neither started nor placed.
std::vector<ObjectId> cib_members(CibReading& reading, const XmlElement& constraint, const std::string& id) {
  std::vector<ObjectId> ids = constrained_by(reading, constraint, id);
  std::erase_if(ids, [&](const ObjectId& member) {
    if (reading.cib.config.device(member) == nullptr) return false;
    reading.note(Fate::no_effect, constraint, formatted("the fence device {} is left out of it", member));
    return true;
  });
  return ids;
}

/// The sets of the constraint; empty if one cannot be carried over.
std::optional<std::vector<ResourceSet>> read_cib_sets(CibReading& reading, const XmlElement& constraint) {
  std::vector<ResourceSet> sets;
  const std::vector<const XmlElement*> all = constraint.all("resource_set");
  for (const XmlElement* written : all) {
    const XmlElement& element = reading.resolved(*written);
    reading.only(element, {"sequential", "require-all", "ordering", "action", "role"}, {"resource_ref"});
    const auto action = cib_action(reading, element, "action", OrderAction::start);
    const auto role = cib_role(reading, element, "role");
    if (!action || !role) return std::nullopt;
    ResourceSet set{{}, parse_bool(element["sequential"]).value_or(true), *action, *role};
    for (const XmlElement* member : element.all("resource_ref")) {
      std::ranges::copy(cib_members(reading, constraint, (*member)["id"]), std::back_inserter(set.members));
    }
    const bool is_last = written == all.back();
    if (parse_bool(element["require-all"]) == false && constraint.name == "rsc_order" && !is_last &&
        set.members.size() > 1) {
      reading.note(Fate::unsupported, element,
                   "require-all=false: duet waits for all resources of a set, not for any one of them");
      return std::nullopt;
    }
    if (element["ordering"] == "listed" && constraint.name == "rsc_colocation") std::ranges::reverse(set.members);
    if (!set.members.empty()) sets.push_back(std::move(set));
  }
  return sets;
}

bool may_pair(CibReading& reading, const std::vector<ResourceSet>& sets) {
  std::size_t members = 0;
  for (const ResourceSet& set : sets) members += set.members.size();
  constexpr std::size_t most_members = 200;  // any two may become a constraint
  return reading.may_add(members <= most_members ? members : members * members);
}

void note_pairs(CibReading& reading, const XmlElement& element, std::size_t count) {
  if (count == 0) reading.note(Fate::no_effect, element, "it constrains nothing, and is left out");
  if (count > 1) reading.note(Fate::carried_over, element, formatted("it becomes {} constraints between pairs", count));
}

void add_cib_order(CibReading& reading, const XmlElement& element, OrderConstraint order) {
  // A clone goes through these phases in this order anyway.
  constexpr std::array phases{OrderAction::demote, OrderAction::stop, OrderAction::start, OrderAction::promote};
  if (order.first == order.then &&
      std::ranges::find(phases, order.first_action) < std::ranges::find(phases, order.then_action)) {
    return reading.note(Fate::no_effect, element, "a resource takes these steps in this order anyway; left out");
  }
  for (OrderConstraint& known : reading.cib.config.orders) {
    if (known.first != order.first || known.then != order.then || known.first_action != order.first_action ||
        known.then_action != order.then_action) {
      continue;
    }
    if (known.symmetrical != order.symmetrical ||
        (known.kind == OrderKind::serialize) != (order.kind == OrderKind::serialize)) {
      return reading.note(Fate::unsupported, element, formatted("{} orders the same steps in another way", known.id));
    }
    known.kind = std::min(known.kind, order.kind);
    return reading.note(Fate::carried_over, element, formatted("it is merged with {}", known.id));
  }
  order.id = cib_constraint_id(reading, order.id);
  reading.cib.config.orders.push_back(std::move(order));
}

void read_cib_order(CibReading& reading, const XmlElement& element) {
  if (!reading.only(element, {"first", "then", "first-action", "then-action", "kind", "score", "symmetrical"},
                    {"resource_set"})) {
    return;
  }
  OrderConstraint common;
  common.id = element["id"];
  const bool is_advisory = Score::parse(element["score"]).value_or(Score{1}) == Score{0};
  const auto kind = element["kind"].empty() ? (is_advisory ? OrderKind::optional : OrderKind::mandatory)
                                            : enum_from_text<OrderKind>(element["kind"]);
  if (!kind) return reading.note(Fate::unsupported, element, cited(element["kind"]) + " is not a kind of order");
  common.kind = *kind;
  common.symmetrical = parse_bool(element["symmetrical"]).value_or(true);
  auto sets = read_cib_sets(reading, element);
  if (!sets) return;
  if (element.children.empty()) {
    const auto first = cib_action(reading, element, "first-action", OrderAction::start);
    const auto then = first ? cib_action(reading, element, "then-action", *first) : std::nullopt;
    if (!first || !then) return;
    *sets = {{cib_members(reading, element, element["first"]), false, *first},
             {cib_members(reading, element, element["then"]), false, *then}};
  }
  if (!may_pair(reading, *sets)) return;
  const std::vector<OrderConstraint> pairs = order_pairs(*sets, common);
  note_pairs(reading, element, pairs.size());
  if (!reading.may_add(pairs.size())) return;
  for (const OrderConstraint& order : pairs) add_cib_order(reading, element, order);
}

void add_cib_colocation(CibReading& reading, const XmlElement& element, ColocationConstraint colocation) {
  for (ColocationConstraint& known : reading.cib.config.colocations) {
    if (known.resource != colocation.resource || known.with != colocation.with || known.role != colocation.role ||
        known.with_role != colocation.with_role) {
      continue;
    }
    known.score = known.score + colocation.score;
    return reading.note(Fate::carried_over, element, formatted("its score is added to that of {}", known.id));
  }
  colocation.id = cib_constraint_id(reading, colocation.id);
  reading.cib.config.colocations.push_back(std::move(colocation));
}

void read_cib_colocation(CibReading& reading, const XmlElement& element) {
  if (!reading.only(element, {"rsc", "with-rsc", "rsc-role", "with-rsc-role", "score", "influence", "node-attribute"},
                    {"resource_set"})) {
    return;
  }
  if (!element["node-attribute"].empty() && element["node-attribute"] != "#uname") {
    return reading.note(Fate::unsupported, element, "duet colocates only by node, not by a node attribute");
  }
  const auto score = element.attributes.contains("score") ? cib_score(reading, element) : Score{0};
  if (!score) return;
  // With a finite negative score the dependent never moves the primary, so influence makes no difference.
  const bool could_draw = *score > Score{0} || score->is_minus_infinity();
  if (parse_bool(element["influence"]) == false && could_draw) {
    reading.note(Fate::unsupported, element, "influence=false: set the meta attribute critical=false on the resource");
  }
  auto sets = read_cib_sets(reading, element);
  if (!sets) return;
  if (element.children.empty()) {
    const auto role = cib_role(reading, element, "rsc-role");
    const auto with_role = cib_role(reading, element, "with-rsc-role");
    if (!role || !with_role) return;
    *sets = {{cib_members(reading, element, element["rsc"]), false, {}, *role},
             {cib_members(reading, element, element["with-rsc"]), false, {}, *with_role}};
  }
  if (!may_pair(reading, *sets)) return;
  const std::vector<ColocationConstraint> pairs = colocation_pairs(*sets, {element["id"], {}, {}, *score});
  note_pairs(reading, element, pairs.size());
  if (!reading.may_add(pairs.size())) return;
  for (const ColocationConstraint& colocation : pairs) add_cib_colocation(reading, element, colocation);
}

}  // namespace

std::vector<ObjectId> constrained_by(CibReading& reading, const XmlElement& constraint, const std::string& id) {
  if (const auto many = reading.stands_for.find(id); many != reading.stands_for.end()) {
    return reading.may_add(many->second.size()) ? many->second : std::vector<ObjectId>{};
  }
  const ClusterConfig& config = reading.cib.config;
  if (!primitives_of(config, id).empty() || config.device(id) != nullptr) return {id};
  if (reading.with_id(id) != nullptr) {
    reading.note(Fate::unsupported, constraint, formatted("it names {}, which is not carried over", cited(id)));
  } else {
    reading.note(Fate::no_effect, constraint, formatted("there is no resource {}", cited(id)));
  }
  return {};
}

ObjectId cib_constraint_id(CibReading& reading, std::string wanted) {
  constexpr std::size_t room_for_number = 8;
  if (!is_constraint_id(wanted)) {
    std::ranges::replace_if(
        wanted,
        [](char c) {
          return !is_constraint_id(std::string{'_', c});
        },
        '-');
    wanted = ("c-" + wanted).substr(0, constraint_id_length - room_for_number);
  }
  std::size_t& uses = reading.constraint_ids[wanted];
  if (uses++ == 0) return wanted;
  for (;; ++uses) {
    ObjectId id = formatted("{}-{}", wanted.substr(0, constraint_id_length - room_for_number), uses);
    if (reading.with_id(id) == nullptr && reading.constraint_ids.emplace(id, 1).second) return id;
  }
}

void read_cib_constraints(CibReading& reading, const XmlElement& section) {
  reading.only(section, {}, {"rsc_location", "rsc_order", "rsc_colocation"});
  ClusterConfig& config = reading.cib.config;
  config.locations.clear();
  config.rules.clear();
  config.orders.clear();
  config.colocations.clear();
  for (const XmlElement& element : section.children) {
    if (reading.is_too_large()) return;
    if (element.name == "rsc_location") read_cib_location(reading, element);
    if (element.name == "rsc_order") read_cib_order(reading, element);
    if (element.name == "rsc_colocation") read_cib_colocation(reading, element);
  }
  add_exclusive_bans(reading, section);
}

}  // namespace duet::cli
