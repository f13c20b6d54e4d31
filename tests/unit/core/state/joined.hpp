// SPDX-License-Identifier: Apache-2.0
// A shared state with its writer.
#pragma once

#include "core/state/writer.hpp"
#include "tests/catch.hpp"

namespace duet::state_test {

inline const NodeId n1{1};
inline const NodeId n4{4};

/// Both nodes have joined, and the resource R is stopped.
struct Joined {
  Joined() {
    config.nodes = {{n1, "n1", {}}, {n4, "n4", {}}};
    config.primitives.push_back({"R", {"ocf", "test", "Dummy"}, {}, {}, {}});
    writer.sync_with_config(config);
    for (const NodeId id : {n1, n4}) {
      writer.begin_incarnation(id, {BootId{id == n1 ? "b1" : "b4"}, 1});
      writer.apply_join_report(id, {});
      on(id).probed = true;
      on(id).activity = Activity::stopped;
    }
    writer.enter_probed_in_ledger();
    for (const NodeId id : {n1, n4}) {
      REQUIRE_FALSE(writer.acknowledge_join(n1, {id, state.node(id).incarnation}));
      REQUIRE(writer.acknowledge_join(n4, {id, state.node(id).incarnation}));
    }
    changed = false;
  }
  ResourceOnNode& on(NodeId node) { return state.resources.at("R").on.at(node); }

  ClusterConfig config;
  ClusterState state;
  bool changed = false;
  StateWriter writer{state, [this] { changed = true; }};
};

}  // namespace duet::state_test
