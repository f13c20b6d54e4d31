// SPDX-License-Identifier: Apache-2.0
// See agent_reports.hpp.
#include "status/agent_reports.hpp"

#include <fmt/core.h>

#include "core/base/ascii.hpp"
#include "core/base/limits.hpp"
#include "core/model/agent_calls.hpp"
#include "core/model/node_attributes.hpp"
#include "core/model/node_health.hpp"

namespace duet::cli {

std::vector<HealthReason> agent_reports(const ClusterView& view) {
  std::vector<HealthReason> reasons;
  for (const Node& node : view.effective.nodes) {
    if (!is_in_partition(view.state, view.self, node.id)) continue;
    for (const Primitive& primitive : view.effective.primitives) {
      const std::string* call = attribute_in_force(view.state, refused_call_key(primitive.id, node.id));
      if (call == nullptr) continue;
      reasons.push_back(
          {Health::warning,
           fmt::format("the agent of {} on {} made a call that duet refused: {}", primitive.id, node.name, *call),
           "check the service, then: duet resource cleanup " + primitive.id});
    }
    for (const auto& [name, value] : node_attributes(view.state, node)) {
      if (name.starts_with(health_prefix) && ascii_lower(value) == "red")
        reasons.push_back({Health::warning, fmt::format("{} is red on {}", name, node.name), ""});
    }
  }
  if (view.state.attributes.size() >= limits::attributes) {
    reasons.push_back({Health::warning,
                       fmt::format("agents have written {} attributes, and can add no more", limits::attributes),
                       "duet status --full"});
  }
  return reasons;
}

}  // namespace duet::cli
