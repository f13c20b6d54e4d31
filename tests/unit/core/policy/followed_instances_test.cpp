// SPDX-License-Identifier: Apache-2.0
// An address that is colocated with a clone goes where an instance answers.

#include "core/base/format.hpp"
#include "tests/unit/core/policy/helpers.hpp"

namespace duet::test {

namespace {

/// The address is on server1. Each instance is described by the state of its check, and then by its own.
std::string proxied(const std::string& score, const std::string& first, const std::string& second) {
  std::string text =
      "primitive VIP agent=ocf:duet:IPaddr2\nprimitive P check-url=http://a op monitor interval=1s\nclone C P\n"
      "on VIP server1 running\ncolocation c VIP with C " +
      score + "\n";
  for (const auto& [node, words] : {std::pair{"server1", first}, {"server4", second}}) {
    const std::size_t blank = words.find(' ');
    text += formatted("check P {0} {1}\non P {0} {2}\n", node, words.substr(0, blank),
                      blank == std::string::npos ? "running" : words.substr(blank));
  }
  return text;
}

bool address_moves(const std::string& text) {
  return Scene{text}.plan().placement.at("VIP").node.value() == NodeId{4};
}

}  // namespace

TEST_CASE("followed instances: a move that nothing forces waits for the instance", "[policy]") {
  const std::string score = GENERATE("2", "INFINITY");
  const std::string wish =
      GENERATE("location l VIP server4 1\n", "location l VIP server4 INFINITY\n", "preferred VIP server4\n");
  for (const char* late : {"awaited stopped", "awaited stopped pending=start", "awaited", "mute"}) {
    CAPTURE(score, wish, late);
    const std::string text = proxied(score, "passed", late) + wish;
    CHECK_FALSE(address_moves(text));
    CHECK(address_moves(text + "node server1 standby=on"));
  }
  CHECK(address_moves(proxied(score, "passed", "passed") + wish));
  CHECK(address_moves(proxied(score, "passed", "impossible") + wish));
  CHECK(address_moves(proxied(score, "awaited stopped fail=start:0:INFINITY:1", "awaited")));
}

TEST_CASE("followed instances: an address leaves a mute instance only for one that answers", "[policy]") {
  const std::string score = GENERATE("2", "INFINITY");
  const std::string mute = proxied(score, "mute", "passed");
  CHECK(address_moves(mute + "location l VIP server1 500\ndefaults resource-stickiness=100"));
  CHECK(address_moves(mute + "location l VIP server1 INFINITY") == (score == "INFINITY"));
  for (const char* other : {"mute", "awaited", "impossible", "awaited stopped"})
    CHECK_FALSE(address_moves(proxied(score, "mute", other)));
  for (const char* own : {"awaited", "impossible", "awaited running fail=monitor:1s:1:1"})
    CHECK_FALSE(address_moves(proxied(score, own, "passed")));
  CHECK_FALSE(address_moves(proxied(score, "awaited stopped unanswered fail=monitor:1s:1:1", "mute")));
  const std::string role =
      "primitive D\nclone R D promotable=true\non D server1 running promoted\non D server4 running\n"
      "node server1 master-D=9\nnode server4 master-D=5\n";
  for (const std::string& stronger : std::vector<std::string>{
           "location l VIP server4 -INFINITY", "property maintenance-mode=true", "state server4 present",
           "primitive X\non X server1 running\ncolocation x VIP with X INFINITY",
           role + "colocation r VIP with R 5 with-role=Promoted",
           role + "colocation r R with VIP INFINITY role=Promoted"}) {
    CAPTURE(stronger);
    CHECK_FALSE(address_moves(mute + stronger));
  }
}

TEST_CASE("followed instances: the restart of a hung instance neither cancels nor delays the move", "[policy]") {
  PolicyCase input = Scene::parse(proxied("INFINITY", "awaited failed pending=stop fail=monitor:1s:1:1", "passed") +
                                  "order o C then VIP\non VIP server1 stopped");
  input.state.resources["VIP"].on[NodeId{1}].may_run.reset();
  const Plan plan = make_plan({input.config, input.state, true, {}});
  const auto start = std::ranges::find(plan.operations, "VIP", &PlannedOp::resource);
  REQUIRE(start != plan.operations.end());
  CHECK(start->node == NodeId{4});
  CHECK(start->ready);
}

TEST_CASE("followed instances: every combination comes to rest by sound plans", "[policy]") {
  const std::string score = GENERATE("2", "INFINITY");
  const std::string order = GENERATE("", "order o C then VIP\n", "order o VIP then C\n");
  const std::string wish = GENERATE("location l VIP server1 50\n", "location l VIP server4 50\n");
  const auto states = {"passed", "mute", "awaited stopped", "mute failed unanswered fail=monitor:1s:1:1",
                       "awaited stopped fail=start:0:INFINITY:1"};
  for (const char* first : states) {
    for (const char* second : states) {
      const std::string text = proxied(score, first, second).append(order).append(wish);
      INFO(text);
      CHECK(plan_faults(Scene::parse(text)) == std::vector<std::string>{});
    }
  }
}

}  // namespace duet::test
