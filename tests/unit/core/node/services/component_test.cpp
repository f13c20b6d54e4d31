// SPDX-License-Identifier: Apache-2.0
// Components can change the shared state only through StateWriter.
#include "core/node/services/component.hpp"

#include <type_traits>

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

namespace {

struct AnyComponent : node::Component {
  using State = decltype(state_);
};

template <class State>
constexpr bool can_assign = requires(State state) {
  state.solo = true;
};
template <class State>
constexpr bool can_insert = requires(State state) {
  state.nodes[NodeId{}];
};
template <class State>
constexpr bool can_make_writer = std::is_constructible_v<StateWriter, State, std::function<void()>>;
template <class State>
constexpr int ways_to_write = int{can_assign<State>} + int{can_insert<State>} + int{can_make_writer<State>};

}  // namespace

TEST_CASE("component: a write to the shared state does not compile", "[node]") {
  CHECK(ways_to_write<ClusterState&> == 3);
  CHECK(ways_to_write<AnyComponent::State> == 0);
  CHECK(ways_to_write<decltype(node::Services::state)&> == 0);
}

TEST_CASE("component: a write through the writer invalidates the plan", "[node]") {
  Rig rig;
  rig.base.planner.poll();
  REQUIRE_FALSE(rig.services.plan_status.is_outdated());
  rig.writer.mark_caused_fencing("R", n1);
  CHECK(rig.services.plan_status.is_outdated());
}

}  // namespace duet::test
