// SPDX-License-Identifier: Apache-2.0
// Moves of resources that are tied to others, and the causes of their operations.
#include <random>

#include "core/admin/admin.hpp"
#include "core/model/config/members.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

TEST_CASE("move: the stickiness of a slow group does not draw back what is tied to it", "[node]") {
  Serving pair;
  const bool follows = GENERATE(true, false);
  pair.edit(n1, {CreateResource{primitive("A"), {}},
                 SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", "50"}}},
                 AddColocation{{"c", follows ? "A" : "hagroup", follows ? "hagroup" : "A", Score::infinity()}}});
  pair.advance(2s);
  REQUIRE(pair.runs_on("A") == pair.active);
  pair.node(pair.active).hanging.insert("haproxy stop");
  REQUIRE_FALSE(pair.act(n1, MoveResource{"A", pair.other}).error);
  pair.advance(2s);
  pair.node(pair.active).hanging.clear();
  pair.let_go(pair.active);
  pair.advance(2s);
  for (const char* id : {"A", "VIP", "haproxy"}) {
    CHECK(pair.runs_on(id) == pair.other);
    CHECK_FALSE(pair.state(n1).resources.at(id).preferred);
  }
}

TEST_CASE("move: under random constraints, one that is not refused arrives and stays", "[node]") {
  const unsigned seed = GENERATE(range(0U, 200U));
  CAPTURE(seed);
  std::mt19937 random{seed};
  const auto any_id = [&] { return std::array{"A", "B", "C", "hagroup"}.at(random() % 4); };
  const auto any_score = [&] {
    return Score{std::array{-Score::infinite, -70, 30, 70, Score::infinite, Score::infinite}.at(random() % 6)};
  };
  Serving pair;
  for (const char* id : {"A", "B", "C"}) pair.edit(n1, {CreateResource{primitive(id), {}}});
  pair.edit(n1,
            {SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", seed % 3 == 0 ? "0" : "50"}}}});
  for (const char* id : {"c1", "c2", "c3"}) pair.edit(n1, {AddColocation{{id, any_id(), any_id(), any_score()}}});
  pair.edit(n1, {AddLocation{{"l", any_id(), n4, any_score()}}});
  pair.edit(n1, {AddOrder{{"o", any_id(), any_id()}}});
  const ClusterConfig config = pair.node(n1).core->committed().config;
  for (const char* id : {"A", "B", "C", "hagroup"}) {
    const ObjectId first = primitives_of(config, id).front();
    const MoveResource move{id, pair.runs_on(first) == n1 ? n4 : n1};
    if (!pair.runs_on(first) || move_in_vain(config, pair.state(n1), move, true)) continue;
    CAPTURE(id);
    CHECK_FALSE(pair.act(n1, move).error);
    pair.advance(1s);
    CHECK(pair.runs_on(first) == move.target);
  }
}

TEST_CASE("move: one that would be undone is refused with the command that works", "[node]") {
  Serving pair;
  pair.edit(n1, {CreateResource{primitive("A"), {}}, AddLocation{{"home", "A", n1, Score{50}}}});
  const auto refusal = [&] {
    return move_in_vain(pair.node(n1).core->committed().config, pair.state(n1), {"A", n4}, true).value_or(Error{});
  };
  CHECK(refusal().why == "server1 has the higher score, mainly by constraint home (50)");
  CHECK(refusal().fix == "duet resource move-with-constraint A server4");
  pair.act(n1, MoveResource{"hagroup", n4});
  pair.edit(n1, {AddColocation{{"apart", "A", "hagroup", Score::minus_infinity()}}});
  CHECK(refusal().fix == "duet resource move hagroup server1");
}

TEST_CASE("events: a restart follows from its own failure, not from a later one or an unrelated change", "[node]") {
  Serving pair;
  pair.edit(n1, {CreateResource{primitive("A"), {}}, AddLocation{{"home", "A", pair.active, Score{50}}}});
  pair.advance(6s);
  pair.node(pair.active).hanging.insert("haproxy stop");
  for (const char* id : {"VIP", "A"}) {
    pair.node(pair.active).running[id] = false;
    pair.step(pair.active, ExecReplied{ResourceHint{id, "gone"}});
    pair.advance(1s);
  }
  pair.edit(n1, {CreateResource{primitive("B"), {}}});
  pair.node(pair.active).hanging.clear();
  pair.let_go(pair.active);
  pair.advance(1s);
  const auto events = pair.node(n1).core->events(0);
  const auto last =
      std::find_if(events.rbegin(), events.rend(), [](const auto& event) { return !event.facts->outage; });
  REQUIRE((last->subject == "haproxy" && last->step == EventStep::started));
  CHECK(events.at(last->cause - 1).subject == "VIP");
}

}  // namespace duet::test
