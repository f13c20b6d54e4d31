// SPDX-License-Identifier: Apache-2.0
// The location constraints of a CIB, and their rules.

#include <algorithm>

#include "cli/formats/cib/reading.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/exclusive.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/operating_state.hpp"
#include "core/model/config/rule.hpp"

namespace duet::cli {

namespace {

std::optional<Rule> read_cib_expression(CibReading& reading, const XmlElement& element) {
  if (!reading.only(element, {"attribute", "operation", "value", "type", "value-source"}, {})) return std::nullopt;
  const std::string& source = element["value-source"];
  std::string why = source.empty() || source == "literal" ? "" : "duet compares only with literal values";
  if (element["attribute"] == "#is_dc") why = "duet has no designated controller";
  for (auto kind = Rule::Kind::defined; why.empty() && kind <= Rule::Kind::gte;
       kind = static_cast<Rule::Kind>(static_cast<int>(kind) + 1)) {
    if (to_string(kind) != element["operation"]) continue;
    if (kind < Rule::Kind::eq) return Rule{kind, {}, element["attribute"]};
    // A node's id in duet is corosync's, which need not be that of the CIB.
    const XmlElement* node = element["attribute"] == "#id" ? reading.with_id(element["value"]) : nullptr;
    if (node != nullptr && node->name == "node" && reading.is_foreign() && kind <= Rule::Kind::ne)
      return Rule{kind, {}, "#uname", {}, (*node)["uname"]};
    return Rule{kind, {}, element["attribute"], element["type"], element["value"]};
  }
  reading.note(Fate::unsupported, element, why.empty() ? cited(element["operation"]) + " is not an operation" : why);
  return std::nullopt;
}

std::optional<Rule> read_cib_rule(CibReading& reading, const XmlElement& element) {
  if (const XmlElement& date = element.child("date_expression"); !date.name.empty()) {
    reading.note(Fate::unsupported, date, "duet has no dates in rules; only a ban or move can have a lifetime");
    return std::nullopt;
  }
  if (!reading.only(element, {"score", "score-attribute", "role", "boolean-op"}, {"expression", "rule"}) ||
      !reading.may_add(element.children.size())) {
    return std::nullopt;
  }
  Rule rule{element["boolean-op"] == "or" ? Rule::Kind::any : Rule::Kind::all};
  for (const XmlElement& child : element.children) {
    auto part = child.name == "rule" ? read_cib_rule(reading, child) : read_cib_expression(reading, child);
    if (!part) return std::nullopt;
    rule.parts.push_back(std::move(*part));
  }
  if (rule.parts.empty()) return Rule{Rule::Kind::defined, {}, "#uname"};
  return rule.parts.size() == 1 ? rule.parts.front() : rule;
}

void add_cib_location(CibReading& reading, const XmlElement& element, const std::string& node_name,
                      LocationConstraint constraint) {
  ClusterConfig& config = reading.cib.config;
  if (config.nodes.empty())
    return reading.note(Fate::unsupported, element, "it names a node, and the file has no nodes");
  const auto node = std::ranges::find_if(config.nodes, [&](const Node& each) { return is_node_name(each, node_name); });
  if (node == config.nodes.end()) {
    return reading.note(Fate::no_effect, element, formatted("there is no node {}; left out", cited(node_name)));
  }
  constraint.node = node->id;
  for (LocationConstraint& known : config.locations) {
    if (known.resource != constraint.resource || known.node != constraint.node || known.role != constraint.role ||
        is_ban_or_move(known.id) || is_ban_or_move(constraint.id)) {
      continue;
    }
    known.score = known.score + constraint.score;
    return reading.note(Fate::carried_over, element, formatted("its score is added to that of {}", known.id));
  }
  constraint.id = cib_constraint_id(reading, constraint.id);
  config.locations.push_back(std::move(constraint));
}

/// The conditions that must all hold, however deep they are nested.
void add_conditions(const XmlElement& element, std::vector<const XmlElement*>& conditions) {
  const bool needs_all = element["boolean-op"] != "or" || element.children.size() == 1;
  if (element.name != "rule" || element.children.empty() || !needs_all) return conditions.push_back(&element);
  for (const XmlElement& child : element.children) add_conditions(child, conditions);
}

/// Leaves out a rule that has ended, and imports that of a ban or move with a lifetime: "#uname eq NODE and date lt
/// END". Returns false for other rules.
bool add_expiring_location(CibReading& reading, const XmlElement& rule, LocationConstraint constraint) {
  std::vector<const XmlElement*> conditions;
  add_conditions(rule, conditions);
  const auto date = std::ranges::find_if(conditions, [](const XmlElement* one) {
    return one->name == "date_expression" && ((*one)["operation"] == "lt" || (*one)["operation"] == "in_range");
  });
  const auto lifetime = date == conditions.end() ? std::nullopt : lifetime_until((**date)["end"], reading.unix_ms);
  if (!lifetime) return false;
  if (*lifetime == Duration{0}) {
    reading.note(Fate::no_effect, rule, "it has expired, and is left out");
    return true;
  }
  const XmlElement& node = date == conditions.begin() ? *conditions.back() : *conditions.front();
  if (!is_ban_or_move(constraint.id) || conditions.size() != 2 || (*date)->attributes.contains("start") ||
      node["attribute"] != "#uname" || node["operation"] != "eq") {
    return false;
  }
  constraint.lifetime = *lifetime;
  add_cib_location(reading, rule, node["value"], std::move(constraint));
  return true;
}

void add_cib_location_rule(CibReading& reading, const XmlElement& element, const LocationConstraint& common) {
  // Pacemaker 3 turns <lifetime> into a rule around the constraint's own one, which keeps its score and role.
  const bool is_wrapper =
      !element.attributes.contains("score") && element["score-attribute"].empty() && !element.all("rule").empty();
  const XmlElement& scored = is_wrapper ? element.child("rule") : element;
  LocationRule item{common.id, common.resource, {}, Score::infinity(), scored["score-attribute"]};
  const auto role = scored["role"].empty() ? common.role : cib_role(reading, scored, "role");
  const auto score = item.score_attribute.empty() ? cib_score(reading, scored) : item.score;
  if (!role || !score) return;
  if (item.score_attribute.empty() &&
      add_expiring_location(reading, element, {common.id, common.resource, {}, *score, {}, *role})) {
    return;
  }
  const auto rule = read_cib_rule(reading, element);
  if (!rule) return;
  item.expression = rule_text(*rule);
  item.score = *score;
  item.role = *role;
  for (LocationRule& known : reading.cib.config.rules) {
    const LocationRule renamed{item.id,     known.resource,        known.expression,
                               known.score, known.score_attribute, known.role};
    if (renamed != item || !item.score_attribute.empty()) continue;
    known.score = known.score + item.score;
    return reading.note(Fate::carried_over, element, formatted("its score is added to that of {}", known.id));
  }
  item.id = cib_constraint_id(reading, item.id);
  reading.cib.config.rules.push_back(std::move(item));
}

std::vector<ObjectId> matching_resources(CibReading& reading, const XmlElement& element) {
  const ClusterConfig& config = reading.cib.config;
  auto found =
      reading.may_add(config.primitives.size()) ? resources_matching(config, element["rsc-pattern"]) : std::nullopt;
  if (!found) {
    reading.note(Fate::unsupported, element, "its pattern is invalid or too complex");
    return {};
  }
  std::vector<ObjectId> ids = std::move(*found);
  reading.note(ids.empty() ? Fate::no_effect : Fate::carried_over, element,
               formatted("it becomes a constraint for each of the {} resources that match now, and for no later one",
                         ids.size()));
  return ids;
}

bool uses_submatch(const XmlElement& element) {
  return (element["attribute"] + element["score-attribute"]).contains('%') ||
         std::ranges::any_of(element.children, uses_submatch);
}

/// `cluster cib` writes the lifetime as a comment, "ID ends TIME after it was made": the schema has no field for it.
Duration lifetime_in_comment(const XmlElement& location) {
  const auto words = split(location.comment, ' ');
  const bool is_lifetime = words.size() == 7 && words[1] == "ends" && words.back() == "made";
  return is_lifetime ? parse_duration(words[2]).value_or(Duration{0}) : Duration{0};
}

/// Returns one constraint for each resource that `element` applies to, with only the id, resource and role set.
std::vector<LocationConstraint> located(CibReading& reading, const XmlElement& element) {
  std::vector<LocationConstraint> found;
  const auto add = [&](const std::vector<ObjectId>& ids, const XmlElement& with_role) {
    const auto role = cib_role(reading, with_role, "role");
    for (const ObjectId& id : role ? ids : std::vector<ObjectId>{}) {
      found.push_back({element["id"], id, {}, {}, {}, *role});
    }
  };
  if (element.attributes.contains("rsc-pattern")) {
    add(matching_resources(reading, element), element);
  } else if (element.child("resource_set").name.empty()) {
    add(constrained_by(reading, element, element["rsc"]), element);
  }
  for (const XmlElement* set : element.all("resource_set")) {
    reading.only(*set, {"role", "sequential", "require-all"}, {"resource_ref"});
    for (const XmlElement& member : set->children) {
      add(constrained_by(reading, element, member["id"]), (*set)["role"].empty() ? element : *set);
    }
  }
  return found;
}

}  // namespace

void read_cib_location(CibReading& reading, const XmlElement& location) {
  if (!reading.only(location, {"rsc", "rsc-pattern", "role", "node", "score", "resource-discovery"},
                    {"rule", "resource_set"})) {
    return;
  }
  const std::string& discovery = location["resource-discovery"];
  if (discovery == "never") reading.note(Fate::no_effect, location, "resource-discovery: both nodes are always probed");
  if (discovery == "exclusive" && !location.attributes.contains("node")) {
    reading.note(Fate::unsupported, location,
                 "resource-discovery=exclusive with a rule: ban the resource from the other node");
  }
  if (location.attributes.contains("rsc-pattern") && uses_submatch(location)) {
    return reading.note(Fate::unsupported, location, "duet cannot put a part of the resource's id into a rule");
  }
  for (LocationConstraint& constraint : located(reading, location)) {
    if (!reading.may_add(1 + location.children.size())) return;
    for (const XmlElement* rule : location.all("rule")) {
      add_cib_location_rule(reading, reading.resolved(*rule), constraint);
    }
    if (!location.child("rule").name.empty() && !location.attributes.contains("node")) continue;
    const auto score = cib_score(reading, location);
    if (!score) return;
    constraint.score = *score;
    constraint.lifetime = lifetime_in_comment(location);
    add_cib_location(reading, location, location["node"], std::move(constraint));
  }
}

void add_exclusive_bans(CibReading& reading, const XmlElement& constraints) {
  ClusterConfig& config = reading.cib.config;
  for (const XmlElement* location : constraints.all("rsc_location")) {
    if ((*location)["resource-discovery"] != "exclusive" || !location->attributes.contains("node")) continue;
    const auto is_named = [&](const Node& each) { return is_node_name(each, (*location)["node"]); };
    const auto node = std::ranges::find_if(config.nodes, is_named);
    for (const LocationConstraint& one : located(reading, *location)) {
      LocationRule rule =
          exclusive_rule("", one.resource, node == config.nodes.end() ? (*location)["node"] : node->name);
      const auto is_known = [&](const LocationRule& known) {
        return known.resource == rule.resource && known.expression == rule.expression && known.score == rule.score;
      };
      if (std::ranges::any_of(config.rules, is_known)) continue;
      rule.id = cib_constraint_id(reading, exclusive_id(one.id));
      if (!rule.id.ends_with(exclusive_id(""))) rule.id = exclusive_id(rule.id);  // a number was appended to the id
      reading.note(Fate::carried_over, *location, "resource-discovery=exclusive becomes the rule " + rule.id);
      config.rules.push_back(std::move(rule));
    }
  }
  settle_exclusive(config.rules);
}

}  // namespace duet::cli
