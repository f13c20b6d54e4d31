// SPDX-License-Identifier: Apache-2.0
// The components of one node without NodeCore's routing, for tests that call a component directly.
#pragma once

#include <algorithm>
#include <vector>

#include "core/node/parts.hpp"
#include "core/replica/membership.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

/// Node n1 with the resource R and the fence device F committed. Both nodes have joined, and R is stopped.
struct Rig : node::Parts {
  Rig() : Parts{{n1, "n1", "c", {{n1, "n1", {}}, {n4, "n4", {}}}, "v"}, {}, {}, [](const StreamMessage&) {}} {
    services.step.begin(Instant{1000s}, {});
    services.step.set_incarnation({BootId{"b1"}, 1});
    services.view.opened({});
    services.view.set_group({n1, n4}, now());
    services.view.set_quorum({true, false, {n1, n4}, 0}, now());
    services.executor.connected({}, now());
    commit([](ClusterConfig& edited) {
      edited.primitives.push_back(primitive("R"));
      edited.devices.push_back({"F", "fence_x", {{"pcmk_host_list", "n1 n4"}}, {}, {}});
    });
    state.devices["F"].verified = true;
    for (auto& [id, node] : state.nodes) {
      node.membership = Membership::joined;
      node.incarnation = {BootId{id == n1 ? "b1" : "b4"}, 1};
      node.reported = node.in_ledger = on(id).probed = true;
      node.joined_at = id.get();
      on(id).activity = Activity::stopped;
    }
    commands<Trace>();
  }

  template <class Edit>
  void commit(Edit edit) {
    ClusterConfig edited = services.config.committed();
    edit(edited);
    services.config.chain().commit(services.config.chain().next(edited, another_change()));
    config.commits.state_replaced(writer);
  }
  [[nodiscard]] Instant now() const { return services.step.now(); }
  void pass(Duration time) { services.step.begin(now() + time, {}); }
  ResourceOnNode& on(NodeId node) { return state.resources["R"].on[node]; }

  /// These functions consume all commands so far, and return those of one kind.
  template <class Kind>
  std::vector<Kind> commands() {
    std::vector<Kind> found;
    for (const Command& command : services.step.take_commands()) {
      if (const auto* one = std::get_if<Kind>(&command)) found.push_back(*one);
    }
    return found;
  }
  template <class Body>
  std::vector<Body> sent() {
    std::vector<Body> found;
    for (const Multicast& command : commands<Multicast>()) {
      if (const auto* body = std::get_if<Body>(&command.message.body)) found.push_back(*body);
    }
    return found;
  }
  template <class Request>
  std::vector<Request> executed() {
    std::vector<Request> found;
    for (const Execute& command : commands<Execute>()) {
      if (const auto* request = std::get_if<Request>(&command.request)) found.push_back(*request);
    }
    return found;
  }
  /// Sends a heartbeat of this node and delivers it back.
  void prove_fresh() {
    base.heartbeat.send_now();
    base.heartbeat.poll();
    const StreamMessage message = commands<Multicast>().back().message;
    base.heartbeat.note_own_message(message);
    base.heartbeat.apply(n1, std::get<Tick>(message.body));
  }
};

}  // namespace duet::test
