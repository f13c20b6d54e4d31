// SPDX-License-Identifier: Apache-2.0
// A walk against the start order: who must be stopped first is looked at before who waits for it.
#include "core/policy/leaving.hpp"

#include <algorithm>

#include "core/model/options/options.hpp"
#include "core/policy/assessment.hpp"

namespace duet {

namespace {

using policy::OrderEdge;
using policy::Picture;

/// It is up there and stays so.
bool stays(const policy::Copy& copy) {
  const bool up = copy.occupies() || (copy.presence != policy::Presence::unreported && copy.state->may_run);
  return up && !copy.state->stop_failed && copy.is_manual();
}

}  // namespace

std::vector<ObjectId> left_running(const PolicyInput& input, NodeId node) {
  const Picture picture{input};
  const policy::Assessment facts = policy::assess(picture);
  const auto leaver = picture.node_index(node);
  if (!leaver) return {};
  // Per resource and node: it stays there, or something that comes after it does.
  std::vector<std::vector<bool>> held(picture.resources.size(), std::vector<bool>(picture.nodes.size(), false));
  for (auto it = picture.start_order.rbegin(); it != picture.start_order.rend(); ++it) {
    for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
      const policy::Copy& copy = facts.at(*it, n);
      // Resources that use the lock manager DLM are blocked until a failed node is fenced. They do not count as left
      // running, because the failed node could then leave the cluster cleanly and would never be fenced.
      const bool awaits_dlm = facts.resources[*it].is_blocked_by(Reason::frozen_locks) && !copy.is_unmanaged();
      held[*it][n] = stays(copy) && !awaits_dlm;
      for (const std::size_t index : picture.resources[*it].after) {
        const OrderEdge& edge = picture.orders[index];
        for (std::size_t m = 0; edge.pulls_down() && m < picture.nodes.size(); ++m) {
          if ((!edge.group || m == n) && edge.binds(m)) held[*it][n] = held[*it][n] || held[edge.then][m];
        }
      }
    }
  }
  std::vector<ObjectId> left;
  for (std::size_t i = 0; i < picture.resources.size(); ++i) {
    const ResourceOnNode& place = *picture.resources[i].on[*leaver];
    if (picture.resources[i].is_role) continue;
    if (held[i][*leaver] && place.may_run && !place.stop_failed) left.push_back(picture.resources[i].id());
  }
  std::sort(left.begin(), left.end());
  return left;
}

Duration stopping_time(const ClusterConfig& config, const ClusterState& state, NodeId node) {
  Duration sum{0};
  for (const Primitive& primitive : config.primitives) {
    const auto timeout = [&](Action action) {
      const bool probe = action == Action::probe;
      return operation_timeout(config, primitive.operations, probe ? "monitor" : to_string(action), Duration{0});
    };
    sum += timeout(Action::stop);
    if (resource_options(config, primitive).migrates)
      sum += timeout(Action::migrate_to) + timeout(Action::migrate_from);
    if (is_promotable(config, primitive.id)) sum += timeout(Action::demote);
    if (is_notified(config, primitive)) sum += 4 * timeout(Action::notify);  // around the demote and the stop
    const auto resource = state.resources.find(primitive.id);
    if (resource == state.resources.end()) continue;
    for (const auto& [id, on] : resource->second.on) {
      if (on.pending) {
        sum += timeout(on.pending->action);
      } else if (id == node && (!on.probed || on.activity == Activity::unknown)) {
        sum += timeout(Action::probe);
      }
    }
  }
  return sum;
}

}  // namespace duet
