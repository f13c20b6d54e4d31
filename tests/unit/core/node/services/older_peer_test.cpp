// SPDX-License-Identifier: Apache-2.0
// A peer below the floor is refused without harm, and a new setting needs both nodes.
#include "core/node/services/older_peer.hpp"

#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

constexpr Duration beyond_all_waits = 6min;

/// The next version, in which stonith-timeout is new.
constexpr std::uint16_t next_minor = stream_minor + 1;
constexpr auto next_features =
    std::to_array<FeatureInfo>({{"the new timeout", next_minor, [](const ClusterConfig& config) {
                                   return config.properties.contains("stonith-timeout");
                                 }}});

struct MixedPair : Serving {
  /// The node's duetd is replaced, as by an upgrade.
  void install(NodeId id, std::uint16_t minor) {
    node(id).minor = minor;
    node(id).features = minor == next_minor ? next_features : feature_table();
    lose(id, LeaveReason::process_down);
    restart(id);
    meet();
  }
  bool warns(NodeId id, const std::string& text) {
    return std::ranges::any_of(warning_texts(node(id).core->view(now, {})),
                               [&](const std::string& one) { return one.contains(text); });
  }
  bool are_joined() { return state(n1).joined().size() == 2 && state(n4).joined().size() == 2; }
  std::size_t changes() {
    const auto changes_something = [](const std::string& one) { return one.starts_with("st"); };
    return static_cast<std::size_t>(std::ranges::count_if(node(n1).operations, changes_something) +
                                    std::ranges::count_if(node(n4).operations, changes_something));
  }
};

}  // namespace

TEST_CASE_METHOD(MixedPair, "floor: an older peer is refused by name; nothing moves, nobody is fenced", "[node][S17]") {
  const NodeId old = GENERATE(true, false) ? active : other;
  const NodeId young = old == n1 ? n4 : n1;
  const std::size_t before = changes();
  install(old, oldest_minor - 1);
  if (GENERATE(true, false)) install(young, stream_minor);  // so that either node becomes the donor
  advance(beyond_all_waits, 500ms);
  CHECK(warns(young, "runs an older version of duet (0.5.0) and cannot join"));
  for (const NodeId id : {n1, n4}) {
    CHECK(warns(id, "upgrade to 0.6.0 first"));
    CHECK(state(id).joined() == std::vector{id});
  }
  install(old, oldest_minor);
  advance(5s);
  CHECK(are_joined());
  CHECK(powered_off.empty());
  CHECK(changes() == before);
  CHECK(runs_on("haproxy") == active);
}

TEST_CASE_METHOD(MixedPair, "floor: after a cold start, one node of a mixed pair serves", "[node][S17][S1]") {
  node(GENERATE(n1, n4)).minor = oldest_minor - 1;
  separate();
  boot(n1, "second");
  boot(n4, "third");
  meet();
  advance(beyond_all_waits, 500ms);
  CHECK(runs_on("haproxy"));
  CHECK(powered_off.empty());
}

TEST_CASE_METHOD(MixedPair, "floor: evidence against a refused peer ends with its hello", "[node][S17][S1]") {
  // The idle node records a clean leave of the active one, and goes down itself.
  step(active, StopWanted{});
  advance(5s);
  REQUIRE(runs_on("haproxy") == other);
  separate();
  boot(other, "second");
  // The other one comes back with an older version, and is told that it is alone.
  node(active).minor = oldest_minor - 1;
  boot(active, "third");
  alone(active);
  REQUIRE_FALSE(act(active, ConfirmFenced{other}).error);
  advance(5s);
  REQUIRE(runs_on("haproxy") == active);
  meet();
  advance(beyond_all_waits, 500ms);
  CHECK(runs_on("haproxy") == active);
}

TEST_CASE_METHOD(MixedPair, "features: a new setting needs both nodes, and then bars an older one", "[node][S17]") {
  install(active, next_minor);
  REQUIRE(are_joined());
  CHECK(state(other).level == stream_minor);
  CHECK(edit(active, timeout_edit("70s")).error.value_or(Error{}).what ==
        "the other node cannot handle the new timeout");
  install(other, next_minor);
  REQUIRE_FALSE(edit(active, timeout_edit("70s")).error);
  install(other, stream_minor);
  CHECK(state(active).joined() == std::vector{active});
  CHECK(warns(active, "cannot join: the configuration has the new timeout"));
  CHECK(runs_on("haproxy") == active);
}

TEST_CASE("features: the join gate sees a prepared entry, and what a trial falls back to", "[node][S17]") {
  ClusterState state;
  ConfigEntry committed;
  CHECK_FALSE(node::too_old_to_join(next_features, state, committed, "server4", stream_minor));
  (GENERATE(false, true) ? state.prepared.emplace().entry.config : committed.unconfirmed.emplace().before)
      .properties["stonith-timeout"] = "70s";
  CHECK(node::too_old_to_join(next_features, state, committed, "server4", stream_minor));
  CHECK_FALSE(node::too_old_to_join(next_features, state, committed, "server4", next_minor));
}

}  // namespace duet::test
