// SPDX-License-Identifier: Apache-2.0
// See own_address.hpp.
#include "core/model/config/own_address.hpp"

#include <set>

#include "core/model/config/group_order.hpp"
#include "core/model/config/known_agents.hpp"

namespace duet {

bool is_own_address(const AgentRef& agent) {
  return agent.provider == "duet" && traits_of(agent).is_ipaddr2();
}

std::vector<std::vector<ObjectId>> address_runs(const ClusterConfig& config, const Group& group) {
  if (!is_ordered(group) || config.clone_around(group.id) != nullptr) return {};
  std::set<std::string_view> addresses;
  for (const Primitive& primitive : config.primitives) {
    if (is_own_address(primitive.agent)) addresses.insert(primitive.id);
  }
  std::vector<std::vector<ObjectId>> runs(1);
  for (const ObjectId& member : group.members) {
    if (addresses.contains(member)) {
      runs.back().push_back(member);
    } else {
      runs.emplace_back();
    }
  }
  std::erase_if(runs, [](const std::vector<ObjectId>& run) { return run.size() < 2; });
  return runs;
}

}  // namespace duet
