// SPDX-License-Identifier: Apache-2.0
// The view of a healthy pair, and its findings as values.
#pragma once

#include "core/base/concat.hpp"
#include "core/health/status_model.hpp"
#include "tests/catch.hpp"

namespace duet {

/// mariadb and db run on node a, and both nodes have checked the fence device.
struct ServedPair {
  using Found = std::vector<std::string>;
  static constexpr NodeId a{1};
  static constexpr NodeId b{2};

  ServedPair() {
    view.self = a;
    view.node_name = "a";
    view.corosync_connected = view.executor_connected = view.quorate = true;
    view.effective.nodes = {{a, "a", {}}, {b, "b", {}}};
    FenceDevice& device = view.effective.devices.emplace_back();
    device.id = "power";
    device.agent = "fence_xvm";
    device.parameters = {{"pcmk_host_map", "a:A;b:B"}};
    view.state.devices[device.id].verified = true;
    for (const NodeId id : {a, b}) {
      NodeState& node = view.state.nodes[id];
      node.membership = Membership::joined;
      node.in_corosync = node.reported = true;
      node.joined_at = id.get();
      view.devices.push_back({device.id, id, true, true, "", 0});
    }
    for (const char* id : {"mariadb", "db"}) {
      Primitive& primitive = view.effective.primitives.emplace_back();
      primitive.id = id;
      primitive.agent = {"ocf", "heartbeat", "Dummy"};
      set(id, a, Activity::running);
      set(id, b, Activity::stopped);
    }
  }

  ResourceOnNode& set(const ObjectId& id, NodeId node, Activity activity) {
    ResourceOnNode& on = view.state.resources[id].on[node] = {};
    on.probed = true;
    on.activity = activity;
    if (activity != Activity::stopped) on.may_run = MayRun{};
    return on;
  }

  void lose(NodeId id) {
    NodeState& node = view.state.nodes[id];
    node.membership = Membership::absent;
    node.in_corosync = false;
    node.unclean = true;
  }

  [[nodiscard]] StatusModel model() const { return status_model(view, plan_of(view)); }

  /// Each reason as "code subject@node".
  [[nodiscard]] Found found() const {
    Found all;
    for (const Finding& one : model().reasons)
      all.push_back(concat(to_string(one.code), " ", one.subject, "@", one.node));
    return all;
  }

  ClusterView view;
};

}  // namespace duet
