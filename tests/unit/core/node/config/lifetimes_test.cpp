// SPDX-License-Identifier: Apache-2.0
// Bans that end by themselves.
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

AddLocation ban(NodeId node, Duration lifetime) {
  return AddLocation{{"cli-ban-VIP", "hagroup", node, Score::minus_infinity(), lifetime}};
}

std::size_t bans(Pair& pair, NodeId node) {
  return pair.node(node).core->view(pair.now, {}).effective.locations.size();
}

}  // namespace

TEST_CASE("lifetimes: a ban ends by a commit on both nodes when its time is over, not before", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const NodeId banned = *pair.runs_on("VIP");
  const NodeId other = banned == n1 ? n4 : n1;
  REQUIRE_FALSE(pair.edit(n1, {ban(banned, 10min)}).error);
  pair.advance(10min - 2s, 1s);
  CHECK(bans(pair, n1) == 1);
  CHECK(pair.runs_on("VIP") == other);
  pair.advance(5s);
  CHECK(bans(pair, n1) == 0);
  CHECK(bans(pair, n4) == 0);
  CHECK(pair.node(n1).core->state_digest() == pair.node(n4).core->state_digest());
}

TEST_CASE("lifetimes: one without an end stays, another lifetime counts anew", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  REQUIRE_FALSE(pair.edit(n1, {ban(n4, Duration{0})}).error);
  pair.advance(30min, 5s);
  CHECK(bans(pair, n1) == 1);
  REQUIRE_FALSE(pair.edit(n1, {DeleteConstraints{{"cli-ban-VIP"}}, ban(n4, 10min)}).error);
  pair.advance(8min, 5s);
  REQUIRE_FALSE(pair.edit(n1, {DeleteConstraints{{"cli-ban-VIP"}}, ban(n4, 20min)}).error);
  pair.advance(19min, 5s);
  CHECK(bans(pair, n1) == 1);
  pair.advance(2min, 5s);
  CHECK(bans(pair, n1) == 0);
}

TEST_CASE("lifetimes: what is over while nothing can be committed ends when it can", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  REQUIRE_FALSE(
      pair.edit(n1, {ban(n4, 10min), SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}}).error);
  pair.lose(n4);
  pair.alone(n1);
  pair.advance(11min, 1s);
  CHECK(bans(pair, n1) == 1);
  REQUIRE_FALSE(pair.act(n1, ConfirmFenced{n4}).error);
  pair.advance(10s);
  CHECK(bans(pair, n1) == 0);
}
