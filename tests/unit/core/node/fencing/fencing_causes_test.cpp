// SPDX-License-Identifier: Apache-2.0
// One resource costs at most one fencing of each node (S23), and a mistake in the configuration costs none.
#include <algorithm>

#include "core/policy/plan.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// haproxy cannot be stopped on the active node, in any boot; that node is fenced for it and comes back.
struct FencedForAStop : Serving {
  FencedForAStop() {
    node(active).always_exit["haproxy stop"] = 1;
    REQUIRE_FALSE(edit(other, {SetNodeAttributes{{active}, {{"standby", "on"}}}}).error);
    advance(3s);
    REQUIRE(powered_off.contains(active));
    lose(active);
  }
  void come_back() {
    boot(active, "after the fencing");
    meet();
    REQUIRE(state(other).joined().size() == 2);
    REQUIRE_FALSE(edit(other, {SetNodeAttributes{{active}, {{"standby", ""}}}}).error);
  }
  void prefer_the_fenced_node() {
    REQUIRE_FALSE(edit(other, {SetNodeAttributes{{other}, {{"standby", "on"}}}}).error);
    advance(5s);
  }
};

void create_failing(Pair& pair, const std::map<std::string, std::int32_t>& exits) {
  for (const NodeId id : {n1, n4}) pair.node(id).always_exit = exits;
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("mail"), std::nullopt}}).error);
  pair.advance(60s);
}

bool is_blocked(Pair& pair, const ObjectId& id) {
  return make_plan({pair.node(n1).core->committed().config, pair.state(n1), true, {}}).blocked.contains(id);
}

}  // namespace

TEST_CASE("causes of fencing: the resource stays away from that node until a cleanup", "[node][S23][PM13]") {
  FencedForAStop pair;
  pair.come_back();
  REQUIRE_FALSE(pair.edit(n1, {AddLocation{{"home", "hagroup", pair.active, Score::infinity()}}}).error);
  pair.advance(5s);
  CHECK(pair.runs_on("haproxy") == pair.other);
  REQUIRE_FALSE(pair.act(pair.other, CleanupResource{ObjectId{"haproxy"}, std::nullopt, false, false}).error);
  pair.advance(2s);
  CHECK(pair.runs_on("haproxy") == pair.active);
  for (const NodeId id : {n1, n4}) CHECK(pair.node(id).disk.caused_fencing.empty());
}

TEST_CASE("causes of fencing: that node is the last resort, and a further failed stop blocks", "[node][S23]") {
  FencedForAStop pair;
  pair.come_back();
  pair.prefer_the_fenced_node();
  REQUIRE(pair.runs_on("haproxy") == pair.active);
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.other}, {{"standby", ""}}}}).error);
  pair.advance(60s);
  CHECK(pair.powered_off.empty());
  CHECK(is_blocked(pair, "haproxy"));
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("causes of fencing: they survive a power cut of both, whichever node is the donor", "[node][S23]") {
  FencedForAStop pair;
  const bool both_know = GENERATE(false, true);
  if (both_know) pair.come_back();
  pair.separate();
  pair.boot(n1, "cold 1");
  pair.boot(n4, "cold 4");
  pair.meet();
  pair.advance(2s);
  for (const NodeId id : {n1, n4}) {
    CHECK(pair.state(id).find("haproxy", pair.active)->caused_fencing);
    CHECK_FALSE(pair.state(id).find("haproxy", pair.other)->caused_fencing);
    CHECK(pair.node(id).disk.caused_fencing.size() == 1);
  }
}

TEST_CASE("causes of fencing: a cleanup while the node is off holds when it is back", "[node][S23]") {
  FencedForAStop pair;
  REQUIRE_FALSE(pair.act(pair.other, CleanupResource{}).error);
  pair.come_back();
  for (const NodeId id : {n1, n4}) CHECK_FALSE(pair.state(id).find("haproxy", pair.active)->caused_fencing);
}

TEST_CASE("causes of fencing: a probe that fails after the reboot costs neither node nor service", "[node][S23]") {
  FencedForAStop pair;
  pair.node(pair.active).always_exit["haproxy probe"] = 1;
  pair.node(pair.other).operations.clear();
  pair.come_back();
  pair.advance(60s);
  CHECK(pair.powered_off.empty());
  CHECK(pair.runs_on("haproxy") == pair.other);
  CHECK(pair.runs_on("VIP") == pair.other);
  CHECK(std::ranges::count(pair.node(pair.other).operations, "stop haproxy") == 0);
  CHECK(is_blocked(pair, "haproxy"));
}

TEST_CASE("mistakes: software that is missing bans the resource, and nothing is started or stopped", "[node]") {
  Serving pair;
  const std::int32_t code = GENERATE(2, 5, -1);
  create_failing(pair, {{"mail probe", code}, {"mail start", code}, {"mail stop", code}});
  CHECK(pair.powered_off.empty());
  for (const NodeId id : {n1, n4}) {
    CHECK(std::ranges::count(pair.node(id).operations, "start mail") == 0);
    CHECK(std::ranges::count(pair.node(id).operations, "stop mail") == 0);
  }
  // A cleanup alone does not lift the ban: the probe decides.
  pair.node(n4).always_exit.clear();
  REQUIRE_FALSE(pair.act(n1, CleanupResource{}).error);
  CHECK(pair.runs_on("mail") == n4);
  CHECK(pair.state(n1).find("mail", n1)->unavailable);
}

TEST_CASE("mistakes: a new resource whose start and stop fail is probed instead of fenced", "[node][S2]") {
  Serving pair;
  const std::int32_t code = GENERATE(1, 5, 6);
  create_failing(pair, {{"mail start", code}, {"mail stop", code}});
  CHECK(pair.powered_off.empty());
  CHECK_FALSE(is_blocked(pair, "mail"));
  CHECK(pair.runs_on("haproxy") == pair.active);
  CHECK_FALSE(pair.edit(n1, {DeleteObjects{{"mail"}, false}}).error);
}

TEST_CASE("mistakes: a new resource that can be neither probed nor stopped is blocked", "[node][S2]") {
  Serving pair;
  const std::int32_t code = GENERATE(1, 4, 6);
  create_failing(pair, {{"mail probe", code}, {"mail stop", code}});
  CHECK(pair.powered_off.empty());
  CHECK(is_blocked(pair, "mail"));
  CHECK(pair.runs_on("haproxy") == pair.active);
  CHECK(std::ranges::count(pair.node(n1).operations, "stop mail") == 1);
  // Neither an attempt to repair the resource nor its deletion gets a node fenced.
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"mail", {{"state", "/run/mail"}}, {}, {}}}).error);
  pair.advance(60s);
  REQUIRE_FALSE(pair.act(n1, CleanupResource{}).error);
  pair.advance(60s);
  CHECK_FALSE(pair.edit(n1, {DeleteObjects{{"mail"}, false}}).error);
  pair.advance(10s);
  CHECK(pair.powered_off.empty());
}

TEST_CASE("mistakes: a failed start that did start the service is still fenced when its stop fails", "[node][L4]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{n4}, {{"standby", "on"}}}}).error);
  pair.node(n1).hanging.insert("mail start");
  create_failing(pair, {{"mail start", 1}, {"mail stop", 1}});
  pair.node(n1).hanging.clear();
  pair.node(n1).running["mail"] = true;
  pair.let_go(n1);
  pair.advance(3s);
  CHECK(pair.powered_off == std::set{n1});
}

TEST_CASE("mistakes: an agent that can no longer be executed blocks its resource", "[node][S2]") {
  Serving pair;
  pair.node(pair.active).always_exit = {{"haproxy monitor", -1}, {"haproxy stop", -1}, {"haproxy probe", 1}};
  pair.advance(60s);
  REQUIRE_FALSE(pair.act(n1, CleanupResource{}).error);
  pair.advance(60s);
  CHECK(pair.powered_off.empty());
  CHECK(is_blocked(pair, "haproxy"));
  CHECK(pair.runs_on("haproxy") == pair.active);
}
