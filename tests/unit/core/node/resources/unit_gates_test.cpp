// SPDX-License-Identifier: Apache-2.0
// Which units each node has its executor hold behind the gate.
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

struct PairWithUnit : Pair {
  PairWithUnit() {
    for (const NodeId id : {n1, n4}) restart_daemons(id);
    separate();
    meet();
    tutorial();
    change(CreateResource{{"queue", {"systemd", "", "queue"}, {}, {}, {}}, {}});
  }
  void restart_daemons(NodeId id) {
    node(id).gate.reset();
    restart(id, {1, BootId{node(id).boot}, node(id).starts + 1, {}, "", true});
  }
  void change(const ConfigEdit& one) { REQUIRE_FALSE(edit(n1, {one}).error); }
  bool lists(NodeId id, std::vector<ManagedUnit> GateUnits::*list) {
    return node(id).gate && std::ranges::contains(*node(id).gate.*list, "queue", &ManagedUnit::resource);
  }
  bool disables(NodeId id) { return lists(id, &GateUnits::units); }
};

}  // namespace

TEST_CASE("unit gates: a managed unit is disabled on both nodes, also if it is stopped or not examined", "[node]") {
  PairWithUnit pair;
  CHECK((pair.disables(n1) && pair.disables(n4)));
  pair.change(UpdateResource{"queue", {}, {{"target-role", "Stopped"}, {"readiness", "false"}}, {}});
  CHECK((pair.disables(n1) && pair.disables(n4)));
}

TEST_CASE("unit gates: unmanaged resources and maintenance are left alone", "[node]") {
  PairWithUnit pair;
  pair.change(GENERATE(as<ConfigEdit>{}, UpdateResource{"queue", {}, {{"is-managed", "false"}}, {}},
                       UpdateResource{"queue", {}, {{"maintenance", "true"}}, {}},
                       SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}));
  CHECK_FALSE((pair.disables(n1) || pair.disables(n4)));
  CHECK((pair.lists(n1, &GateUnits::left_alone) && pair.lists(n4, &GateUnits::left_alone)));
}

TEST_CASE("unit gates: a plain clone has no gate", "[node]") {
  PairWithUnit pair;
  pair.change(CreateClone{Clone{"queue-clone", "queue", {}}});
  CHECK_FALSE((pair.disables(n1) || pair.lists(n1, &GateUnits::left_alone)));
}

TEST_CASE("unit gates: a node that joins is told even that nothing is gated", "[node]") {
  Pair pair;
  for (const NodeId id : {n1, n4})
    pair.restart(id, {1, BootId{pair.node(id).boot}, pair.node(id).starts + 1, {}, "", true});
  pair.separate();
  pair.meet();
  CHECK(pair.node(n4).gate == GateUnits{});
}

TEST_CASE("unit gates: a returning node disables nothing until it has joined", "[node]") {
  PairWithUnit pair;
  pair.step(n4, StopWanted{});
  pair.advance(3s);
  pair.lose(n4, LeaveReason::leave);
  pair.restart_daemons(n4);
  pair.advance(1s);
  CHECK_FALSE(pair.disables(n4));
  pair.meet();
  pair.advance(5s);
  CHECK(pair.disables(n4));
}

}  // namespace duet::test
