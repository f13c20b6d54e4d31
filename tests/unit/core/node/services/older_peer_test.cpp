// SPDX-License-Identifier: Apache-2.0
// Commits and joins are refused if they need a feature that an older peer lacks.
#include "core/node/services/older_peer.hpp"

#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

CreateResource target_unit() {
  Primitive unit = primitive("app");
  unit.agent = {"systemd", "", "app.target"};
  return {unit, std::nullopt};
}

}  // namespace

TEST_CASE("older peer: a change is refused if the peer's minor lacks what it uses", "[node][S17]") {
  Pair pair;
  pair.stream_minor = GENERATE(as<std::uint16_t>{}, 1, 2);
  pair.meet();
  pair.tutorial();
  CHECK(pair.state(n1).level == pair.stream_minor);
  CHECK(pair.node(n1).core->view({}, {}).peer_minor == pair.stream_minor);
  CHECK(pair.edit(n1, {target_unit()}).error.value_or(Error{}).what ==
        (pair.stream_minor == 1 ? "the other node cannot handle target, swap or automount units" : ""));
}

TEST_CASE("older peer: a property that it lacks cannot be added, but hinders no other change", "[node][S17]") {
  const auto set = [](const char* value) {
    return SetAttributes{AttributeScope::properties, {{"power-state-check", value}}};
  };
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {set("false")}).error);
  pair.stream_minor = 1;
  pair.meet();
  REQUIRE(pair.state(n1).level == 1);
  CHECK_FALSE(pair.edit(n1, timeout_edit("70s")).error);
  CHECK_FALSE(pair.edit(n1, {set("")}).error);
  CHECK(pair.edit(n1, {set("false")}).error);
}

TEST_CASE("older peer: it joins only if it knows what the configuration uses", "[node][S17]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  REQUIRE_FALSE(pair.edit(n1, {target_unit()}).error);
  pair.stream_minor = GENERATE(as<std::uint16_t>{}, 1, 2);
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.meet();
  CHECK((pair.state(n1).node(n4).membership == Membership::joined) == (pair.stream_minor == 2));
}

TEST_CASE("older peer: the join gate sees a prepared entry, and what a trial falls back to", "[node][S17]") {
  ClusterState state;
  ConfigEntry committed;
  CHECK(node::too_new_to_join(state, committed, 1) == nullptr);
  (GENERATE(false, true) ? state.prepared.emplace().entry.config : committed.unconfirmed.emplace().before)
      .clones.emplace_back();
  CHECK(node::too_new_to_join(state, committed, 1) == &feature_info(Feature::clones));
}

}  // namespace duet::test
