// SPDX-License-Identifier: Apache-2.0
// See service_table.hpp.
#include "core/node/resources/service_table.hpp"

#include <algorithm>
#include <set>

#include "core/health/serving.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/config/temporary_stop.hpp"
#include "core/policy/check_state.hpp"

namespace duet::node {

namespace {

std::vector<ServiceMember> enabled_members(const ClusterConfig& config, const ClusterOptions& cluster,
                                           const ObjectId& service, bool is_held) {
  std::vector<ServiceMember> members;
  const auto clone = clone_options(config, service);
  if (clone && clone->max == 0) return members;
  for (const ObjectId& id : primitives_of(config, service)) {
    const Primitive& primitive = *config.primitive(id);
    const ResourceOptions options = resource_options(config, cluster, primitive, config.group_of(id));
    if (options.stopped && !is_held) break;  // those behind it stop too
    members.push_back({primitive, clone && clone->promotable && clone->promoted_max > 0 && !options.unpromoted});
    members.back().is_left_alone = is_partly_left_alone(config, cluster, {id});
  }
  return members;
}

}  // namespace

ServiceTable service_table(const ClusterConfig& config) {
  ServiceTable table;
  const ClusterOptions cluster = cluster_options(config);
  if (cluster.stop_all_resources) return table;
  std::set<ObjectId> held;
  for (const auto& [id, owner] : temporary_stops(config)) held.insert(outermost(config, id));
  for (const Primitive& primitive : config.primitives) {
    const ObjectId service = outermost(config, primitive.id);
    if (!table.contains(service)) table[service] = enabled_members(config, cluster, service, held.contains(service));
  }
  std::erase_if(table, [](const auto& service) { return service.second.empty(); });
  for (const ObjectId& id : stateless_primitives(config)) {
    const auto listed = table.find(outermost(config, id));
    if (listed == table.end()) continue;
    for (ServiceMember& member : listed->second) member.is_stateless = true;
  }
  for (const Clone& clone : config.clones) {
    const auto followed = table.find(clone.id);
    if (followed == table.end()) continue;
    for (auto& [service, members] : table) {
      if (service != clone.id &&
          serves_through(config, members.front().primitive.id, followed->second.front().primitive.id))
        members.append_range(followed->second);
    }
  }
  return table;
}

MemberState member_state(const ClusterConfig& config, const ClusterState& state, const ServiceMember& member,
                         NodeId node, const Fitness& fitness) {
  const ResourceOnNode* on = state.find(member.primitive.id, node);
  if (on == nullptr) return MemberState::unsure;
  const Action pending = on->pending ? local_effect(on->pending->action) : Action::monitor;
  if (pending == Action::stop || (pending == Action::demote && member.promoted)) return MemberState::down;
  if (on->activity == Activity::unknown) return MemberState::unsure;
  // On the target of a migration the state ignores what a probe finds.
  if (on->transit >= Transit::expected && on->activity == Activity::stopped) return MemberState::unsure;
  if (on->activity != Activity::running || (member.promoted && on->promotion != Promotion::promoted))
    return MemberState::down;
  if (std::ranges::contains(fitness.hung, member.primitive.id)) return MemberState::mute;
  const CheckState check = check_state(config, state, member.primitive, node, fitness);
  if (check == CheckState::mute) return MemberState::mute;
  return check == CheckState::awaited ? MemberState::unsure : MemberState::serves;
}

}  // namespace duet::node
