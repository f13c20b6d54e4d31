// SPDX-License-Identifier: Apache-2.0
// Which units each node has its executor keep from starting at boot.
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
    node(id).not_at_boot.clear();
    restart(id, {1, BootId{node(id).boot}, node(id).starts + 1, {}, "", true});
  }
  void change(const ConfigEdit& one) { REQUIRE_FALSE(edit(n1, {one}).error); }
  bool disables(NodeId id) { return std::ranges::count(node(id).not_at_boot, "queue", &ManagedUnit::resource) == 1; }
};

}  // namespace

TEST_CASE("boot starts: a managed unit is disabled on both nodes, also if it is stopped or not examined", "[node]") {
  PairWithUnit pair;
  CHECK((pair.disables(n1) && pair.disables(n4)));
  pair.change(UpdateResource{"queue", {}, {{"target-role", "Stopped"}, {"readiness", "false"}}, {}});
  CHECK((pair.disables(n1) && pair.disables(n4)));
}

TEST_CASE("boot starts: unmanaged resources, maintenance and plain clones are spared", "[node]") {
  PairWithUnit pair;
  pair.change(GENERATE(as<ConfigEdit>{}, UpdateResource{"queue", {}, {{"is-managed", "false"}}, {}},
                       UpdateResource{"queue", {}, {{"maintenance", "true"}}, {}},
                       SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}},
                       CreateClone{Clone{"queue-clone", "queue", {}}}));
  CHECK_FALSE((pair.disables(n1) || pair.disables(n4)));
}

TEST_CASE("boot starts: a returning node disables nothing until it has joined", "[node]") {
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
