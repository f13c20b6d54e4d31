// SPDX-License-Identifier: Apache-2.0
// Fabric devices: a fenced boot stays cut off, and a node opens its own port before it starts anything.
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// A pair whose only device is a storage switch. Both ports are closed at first.
struct Fabric : Pair {
  Fabric() {
    device_answers = [this](NodeId by, const RunFenceAgent& call) { return std::optional{answer(by, call)}; };
    meet();
  }
  std::pair<int, std::string> answer(NodeId by, const RunFenceAgent& call) {
    if (call.action == "metadata") {
      return {0, "<action name='on' automatic='1'/><action name='off'/><action name='status'/>"};
    }
    if (call.action == "monitor") return {closed.contains(by) ? 1 : 0, ""};
    const NodeId port = plugs.at(call.parameters.at("plug"));
    if (call.action == "status") return {closed.contains(port) ? 2 : 0, ""};
    if (call.action == "off") closed.insert(port);
    if (call.action != "on") return {0, ""};
    CHECK(port == by);
    if (stuck.contains(port)) return {1, ""};
    closed.erase(port);
    return {0, ""};
  }
  /// Returns the node that runs the group.
  NodeId serve() {
    tutorial();
    advance(5s);
    REQUIRE(closed.empty());
    REQUIRE(runs_on("VIP"));
    return *runs_on("VIP");
  }
  std::set<NodeId> closed{n1, n4};
  std::set<NodeId> stuck;
};

}  // namespace

TEST_CASE("unfencing: nothing starts on a node until it has opened its own port", "[node][S18]") {
  Fabric pair;
  const NodeId active = pair.serve();
  const NodeId other = active == n1 ? n4 : n1;
  pair.lose(other);
  pair.advance(1s);
  pair.stuck = {other};
  pair.boot(other, "next");
  pair.meet();
  pair.advance(3s);
  CHECK(pair.act(active, MoveResource{"hagroup", other}).error);
  REQUIRE_FALSE(pair.edit(active, {SetNodeAttributes{{active}, {{"standby", "on"}}}}).error);
  pair.advance(10s);
  CHECK_FALSE(pair.node(other).running["VIP"]);
  CHECK_THAT(pair.state(active).devices.at("vmfence").seen.at(other).detail, Catch::StartsWith("unfencing failed"));
  pair.stuck.clear();
  pair.advance(20s);
  CHECK(pair.runs_on("VIP") == other);
  CHECK(pair.state(active).devices.at("vmfence").seen.at(other).healthy);
}

TEST_CASE("unfencing: a migration waits until its target has opened its port", "[node][S18]") {
  Fabric pair;
  const NodeId active = pair.serve();
  const NodeId other = active == n1 ? n4 : n1;
  pair.lose(other);
  pair.advance(1s);
  Primitive vm = primitive("vm");
  vm.meta = {{"allow-migrate", "true"}};
  REQUIRE_FALSE(
      pair.edit(active, {CreateResource{vm, std::nullopt}, AddLocation{{"home", "vm", other, Score{500}}}}).error);
  pair.advance(1s);
  pair.node(active).operations.clear();
  pair.stuck = {other};
  pair.boot(other, "next");
  pair.meet();
  pair.advance(10s);
  const auto count = [&](const char* operation) { return std::ranges::count(pair.node(active).operations, operation); };
  CHECK(count("migrate_to vm") == 0);
  CHECK(pair.runs_on("vm") == active);
  const bool shuts_down = GENERATE(false, true);
  if (shuts_down) {
    pair.step(active, StopWanted{});
    pair.advance(2s);
    CHECK(count("stop vm") == 1);
  }
  pair.stuck.clear();
  pair.advance(20s);
  CHECK(count("migrate_to vm") == (shuts_down ? 0 : 1));
  CHECK(pair.runs_on("vm") == other);
}

TEST_CASE("unfencing: the port of a fenced boot stays closed, also when that boot returns", "[node][S1]") {
  Fabric pair;
  const NodeId active = pair.serve();
  const NodeId other = active == n1 ? n4 : n1;
  pair.lose(other);
  pair.advance(70s);
  CHECK(pair.closed == std::set{other});
  if (GENERATE(false, true)) pair.restart(other);
  pair.node(other).up = true;
  pair.meet();
  pair.advance(5s);
  CHECK(pair.closed == std::set{other});
  CHECK(pair.node(other).rebooted);
}

TEST_CASE("unfencing: a new boot that has not met its peer leaves its port closed", "[node][S1]") {
  Fabric pair;
  pair.serve();
  pair.separate();
  pair.closed = {n4};
  pair.node(n1).up = false;
  pair.boot(n4, "next");
  pair.alone(n4);
  pair.advance(30s);
  CHECK(pair.closed == std::set{n4});
  CHECK_FALSE(pair.node(n4).rebooted);
}

TEST_CASE("unfencing: a node that finds itself cut off in a split reboots and does not fence back", "[node][S5]") {
  Fabric pair;
  const NodeId active = pair.serve();
  const NodeId other = active == n1 ? n4 : n1;
  pair.lose(active);
  pair.advance(2s);
  pair.closed = {other};
  pair.advance(10s);
  CHECK(pair.node(other).rebooted);
  CHECK(pair.closed == std::set{other});
}

TEST_CASE("unfencing: a port that a cancelled fencing has closed is opened when the nodes meet again", "[node]") {
  Fabric pair;
  pair.serve();
  pair.separate();
  pair.closed = {n4};
  pair.meet();
  pair.advance(5s);
  CHECK(pair.closed.empty());
  CHECK_FALSE(pair.node(n4).rebooted);
}
