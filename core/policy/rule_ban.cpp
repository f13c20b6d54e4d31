// SPDX-License-Identifier: Apache-2.0
// See rule_ban.hpp.
#include "core/policy/rule_ban.hpp"

#include <algorithm>
#include <set>

#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet::policy {

namespace {

/// Collects the attributes of the conditions that make the rule apply.
void add_deciding_attributes(const Rule& rule, const AttributeLookup& lookup, std::set<std::string>& names) {
  if (!holds(rule, lookup)) return;
  if (rule.parts.empty()) names.insert(rule.attribute);
  for (const Rule& part : rule.parts) add_deciding_attributes(part, lookup, names);
}

const Primitive* ping_that_sets(const ClusterConfig& config, const std::string& attribute) {
  const auto found = std::ranges::find_if(config.primitives, [&](const Primitive& primitive) {
    if (agent_kind(primitive.agent) != AgentKind::ping) return false;
    return attribute == (primitive.parameters.contains("name") ? primitive.parameters.at("name") : "pingd");
  });
  return found == config.primitives.end() ? nullptr : &*found;
}

std::string advice_on_attribute(const ClusterConfig& config, const Node& node, const std::string& name, bool is_set) {
  if (const Primitive* ping = ping_that_sets(config, name)) {
    if (!is_set) return formatted("{0} must run on {1} to set {2}: duet why {0}", ping->id, node.name, name);
    const auto hosts = ping->parameters.find("host_list");
    return formatted("restore the connection from {} to {}; the ban ends when {} notices that", node.name,
                     hosts == ping->parameters.end() ? "the pinged hosts" : hosts->second, ping->id);
  }
  if (node.attributes.contains(name))
    return formatted("if the value is wrong: duet node attribute {} {}=VALUE", node.name, shell_word(name));
  return formatted("check what sets {} on {}; the ban ends when the rule no longer applies", name, node.name);
}

}  // namespace

RuleBan explain_rule_ban(const PolicyInput& input, const LocationRule& rule, const Node& node) {
  const AttributeLookup lookup = [&](std::string_view name) {
    return node_attribute(input.config, input.state, node, name);
  };
  std::set<std::string> names;
  if (const auto parsed = parse_rule(rule.expression)) add_deciding_attributes(*parsed, lookup, names);
  if (!rule.score_attribute.empty()) names.insert(rule.score_attribute);
  RuleBan ban;
  for (const std::string& name : names) {
    const auto value = lookup(name);
    const std::string shown = is_secret(name) ? "<hidden>" : escape_line(value.value_or("not set"), 80);
    ban.values += formatted("{}{} is {}", ban.values.empty() ? "" : ", ", escape_line(name, 80), shown);
    const bool is_built_in = name.starts_with('#') && !name.starts_with("#health");
    if (is_built_in || (!ban.advice.empty() && ping_that_sets(input.config, name) == nullptr)) continue;
    ban.advice = escape_line(advice_on_attribute(input.config, node, name, value.has_value()), 300);
  }
  if (ban.advice.empty()) ban.advice = "the rule always excludes this node; to review it: duet constraint --full";
  return ban;
}

}  // namespace duet::policy
