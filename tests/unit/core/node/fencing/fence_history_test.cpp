// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/fencing/fence_history.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("fence history: an outcome replaces the earlier one, and ends the order, also without a stream", "[node]") {
  Rig rig;
  rig.services.view.closed();
  rig.fencing.manual.order({n4, FenceAction::off}, rig.now() + 1min);
  CHECK(rig.fencing.manual.action_against(n4, BootId{"b4"}) == FenceAction::off);
  FenceEvent event;
  event.target = n4;
  for (const FenceOutcome outcome : {FenceOutcome::failed, FenceOutcome::succeeded}) {
    event.outcome = outcome;
    rig.fencing.history.publish(event);
  }
  CHECK(rig.state.fencing == std::vector{event});
  CHECK_FALSE(rig.fencing.manual.action_against(n4, BootId{"b4"}));
}

namespace {

struct FencedOnce : Serving {
  FencedOnce() {
    lose(n4);
    advance(30s);
    bring_back();
  }
  void bring_back() {
    powered_off.clear();
    boot(n4, "back" + std::to_string(++boots));
    meet();
    advance(3s);
  }
  void cold_start() {
    separate();
    boot(n1, "cold" + std::to_string(++boots));
    bring_back();
  }
  int boots = 0;
};

}  // namespace

TEST_CASE_METHOD(FencedOnce, "fence history: a node that restarts alone lists its peer's fencings", "[node]") {
  REQUIRE(state(n1).fencing.size() == 1);
  separate();
  restart(n4);
  CHECK(state(n4).fencing == state(n1).fencing);
}

TEST_CASE_METHOD(FencedOnce, "fence history: a joiner adds the successes that only it has recorded", "[node]") {
  FenceEvent event = state(n1).fencing.at(0);
  std::swap(event.by, event.target);
  for (const FenceOutcome outcome : {FenceOutcome::succeeded, FenceOutcome::failed}) {
    event.id = to_string(outcome);
    event.outcome = outcome;
    node(n4).disk.fencing.push_back(event);
    node(n4).disk.fence_listings[event.id] = FenceListing::own;
  }
  for (int start = 0; start < 2; ++start) {
    cold_start();
    CHECK(state(n1).fencing.size() == 2);
    CHECK(state(n4).fencing == state(n1).fencing);
  }
}

TEST_CASE_METHOD(FencedOnce, "fence history: a cleanup lasts, also on a node that has missed it", "[node]") {
  lose(n4);
  advance(30s);
  REQUIRE_FALSE(act(n1, ClearFenceHistory{}).error);
  bring_back();
  separate();
  for (const NodeId id : {n1, n4}) {
    restart(id);
    CHECK(state(id).fencing.empty());
  }
}

TEST_CASE_METHOD(FencedOnce, "a node that returns learns when its peer has joined", "[node]") {
  const WallTime wall{1'000'000};
  const auto since_join = [&](NodeId id) {
    return static_cast<double>(wall.unix_ms - node(id).core->view(now, wall).peer_joined_unix_ms);
  };
  CHECK_THAT(since_join(n1), Catch::Matchers::WithinAbs(5000, 500));
  CHECK_THAT(since_join(n4), Catch::Matchers::WithinAbs(38'000, 500));
}

}  // namespace duet::test
