// SPDX-License-Identifier: Apache-2.0
// See agent_reports.hpp.
#include "core/health/agent_reports.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/options/node_health.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/state/agent_calls.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet {

namespace {

bool reads_only_markers(const ClusterConfig& config, const Rule& rule) {
  if (!rule.parts.empty())
    return std::ranges::all_of(rule.parts, [&](const Rule& part) { return reads_only_markers(config, part); });
  return std::ranges::any_of(config.primitives, [&](const Primitive& primitive) {
    const Attributes& given = primitive.parameters;
    return agent_kind(primitive.agent) == AgentKind::marker &&
           rule.attribute == (given.contains("name") ? given.at("name") : "opa-" + primitive.id);
  });
}

}  // namespace

bool follows_marker(const ClusterConfig& config, const Why& ban) {
  return std::ranges::any_of(config.rules, [&](const LocationRule& item) {
    if (ban.reason != Reason::location || !ban.text.starts_with(formatted("constraint {} ", item.id))) return false;
    const auto rule = parse_rule(item.expression);
    return rule && reads_only_markers(config, *rule);
  });
}

std::vector<Finding> agent_reports(const ClusterView& view) {
  std::vector<Finding> reasons;
  const std::string after_red =
      has_health_strategy(view.effective)
          ? "repair it; its agent reports that only with: duet resource meta ID allow-unhealthy-nodes=true"
          : "";
  for (const Node& node : view.effective.nodes) {
    if (!is_in_partition(view.state, view.self, node.id)) continue;
    for (const Primitive& primitive : view.effective.primitives) {
      const std::string* call = attribute_in_force(view.state, refused_call_key(primitive.id, node.id));
      if (call == nullptr) continue;
      reasons.push_back(
          {Code::agent_call_refused, Severity::warning, primitive.id, node.name,
           formatted("the agent of {} on {} made a call that duet refused: {}", primitive.id, node.name, *call),
           "check the service, then: duet resource cleanup " + primitive.id});
    }
    for (const auto& [name, value] : node_attributes(view.state, node)) {
      if (name.starts_with(health_prefix) && ascii_lower(value) == "red")
        reasons.push_back({Code::node_red, Severity::warning, name, node.name,
                           formatted("{} is red on {}", name, node.name), after_red});
    }
  }
  if (view.state.attributes.size() >= limits::attributes) {
    reasons.push_back({Code::attributes_full, Severity::warning, "", "",
                       formatted("agents have written {} attributes, and can add no more", limits::attributes),
                       "duet status --full"});
  }
  return reasons;
}

}  // namespace duet
