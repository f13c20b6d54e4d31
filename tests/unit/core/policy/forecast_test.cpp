// SPDX-License-Identifier: Apache-2.0
// The forecast comes to rest, and at rest nothing is left to do.
#include "core/policy/forecast.hpp"

#include <algorithm>
#include <random>

#include "core/base/format.hpp"
#include "tests/unit/core/policy/helpers.hpp"

using namespace duet;
using duet::test::Scene;

namespace {

/// Groups, orders and colocations by chance, none of which forbids a node for good: there is a place for everything.
std::string random_wishes(std::mt19937& random) {
  const auto below = [&](std::size_t count) { return random() % count; };
  const auto one_of = [&](const std::vector<std::string>& words) { return words[below(words.size())]; };
  std::string text = "defaults resource-stickiness=" + one_of({"0", "1", "100"}) + "\n";
  const std::size_t count = 3 + below(3);
  for (std::size_t i = 1; i <= count; ++i) text += formatted("primitive r{} op monitor interval=10s\n", i);
  const bool group = below(2) == 0;
  if (group) text += "group g r1 r2\n";
  const auto unit = [&] {
    const std::size_t i = 1 + below(count);
    return group && i < 3 ? std::string{"g"} : formatted("r{}", i);
  };
  for (std::size_t i = below(3); i > 0; --i) {
    text += formatted("location l{} {} {} {}\n", i, unit(), one_of({"server1", "server4"}), one_of({"50", "INFINITY"}));
  }
  for (std::size_t i = below(3); i > 0; --i) {
    text += formatted("colocation c{} {} with {} {}\n", i, unit(), unit(), one_of({"50", "INFINITY", "-50", "-200"}));
  }
  for (std::size_t i = below(3); i > 0; --i) {
    text += formatted("order o{} {} then {} kind={}\n", i, unit(), unit(), one_of({"mandatory", "optional"}));
  }
  return text;
}

std::vector<ObjectId> not_running(const ClusterState& state) {
  std::vector<ObjectId> down;
  for (const auto& [id, resource] : state.resources) {
    const auto runs = [](const auto& item) { return item.second.activity == Activity::running; };
    if (std::none_of(resource.on.begin(), resource.on.end(), runs)) down.push_back(id);
  }
  return down;
}

}  // namespace

TEST_CASE("forecast: at rest the plan is empty", "[policy]") {
  const Scene scene{
      "primitive A\nprimitive B\nprimitive C\ngroup G A B\nnode server1 standby=on\non A server1 running\n"};
  const Forecast result = forecast({scene.input.config, scene.input.state, true, {}});
  CHECK(result.settled);
  CHECK(make_plan({scene.input.config, result.end, true, {}}).operations.empty());
  CHECK(result.end.find("C", NodeId{4})->activity == Activity::running);
}

TEST_CASE("forecast: what is pending ends first", "[policy]") {
  const Scene scene{"primitive R\non R server4 stopped pending=start may-run\n"};
  const Forecast result = forecast({scene.input.config, scene.input.state, true, {}});
  CHECK(result.settled);
  CHECK(result.rounds.empty());
  CHECK(result.end.find("R", NodeId{4})->activity == Activity::running);
}

TEST_CASE("forecast: a fencing that is demanded is part of it", "[policy]") {
  const Scene scene{"primitive R\non R server1 failed stop-failed fail=stop:0:INFINITY:1\n"};
  const Forecast result = forecast({scene.input.config, scene.input.state, true, {}});
  REQUIRE(result.fences.size() == 1);
  CHECK(result.fences[0].target == NodeId{1});
  CHECK(result.end.find("R", NodeId{4})->activity == Activity::running);
}

TEST_CASE("forecast: a limit of rounds is kept", "[policy]") {
  const Scene scene{"primitive A\nprimitive B\ngroup G A B\n"};
  const Forecast result = forecast({scene.input.config, scene.input.state, true, {}}, 1);
  CHECK_FALSE(result.settled);
  CHECK(result.rounds.size() == 1);
}

TEST_CASE("forecast: a lost node is taken over only if it is known to be off", "[policy][simulate]") {
  const Scene scene{"primitive R\non R server1 running may-run\n"};
  const ClusterConfig& config = scene.input.config;
  ClusterState state = scene.input.state;
  REQUIRE(lose_node(config, state, NodeId{1}));
  CHECK(forecast({config, state, true, {}}).end.find("R", NodeId{4})->activity == Activity::running);

  ClusterState unproven = scene.input.state;
  for (auto& [id, device] : unproven.devices) device.verified = false;
  REQUIRE_FALSE(lose_node(config, unproven, NodeId{1}));
  CHECK(unproven.nodes[NodeId{1}].unclean);
  CHECK(forecast({config, unproven, true, {}}).rounds.empty());

  ClusterState unlisted = scene.input.state;
  unlisted.devices.begin()->second.seen[NodeId{4}].listed = {NodeId{4}};
  CHECK_FALSE(lose_node(config, unlisted, NodeId{1}));
}

TEST_CASE("forecast: what a lost node alone has called 'not configured' is started elsewhere", "[policy][simulate]") {
  const Scene scene{"primitive R\nfatal R\non R server1 stopped fail=start:0:INFINITY:6\n"};
  ClusterState state = scene.input.state;
  REQUIRE(lose_node(scene.input.config, state, NodeId{1}));
  CHECK(forecast({scene.input.config, state, true, {}}).end.find("R", NodeId{4})->activity == Activity::running);
}

TEST_CASE("forecast: a dead resource is started again where it was", "[policy][simulate]") {
  const Scene scene{"primitive R\non R server1 running may-run\n"};
  ClusterState state = scene.input.state;
  kill_resource(scene.input.config, state, "R", NodeId{1});
  CHECK(state.find("R", NodeId{1})->activity != Activity::running);
  const Forecast result = forecast({scene.input.config, state, true, {}});
  CHECK(result.end.find("R", NodeId{1})->activity == Activity::running);
}

TEST_CASE("forecast: wishes keep nothing down, neither at the start nor after the loss of a node", "[policy][L1]") {
  std::mt19937 random{1};
  std::size_t valid = 0;
  while (valid < 500) {
    const std::string text = random_wishes(random);
    std::string error;
    const test::PolicyCase input = test::read_case(text, error);
    REQUIRE(error.empty());
    const std::vector<Finding> findings = validate(input.config);
    if (!findings.empty() && findings.front().is_error()) continue;
    ++valid;
    CAPTURE(text);
    const Forecast started = forecast({input.config, input.state, true, {}});
    CHECK(started.settled);
    CHECK(not_running(started.end).empty());
    for (const NodeId lost : {NodeId{1}, NodeId{4}}) {
      ClusterState state = started.end;
      REQUIRE(lose_node(input.config, state, lost));
      const Forecast taken_over = forecast({input.config, state, true, {}});
      CHECK(taken_over.settled);
      CHECK(not_running(taken_over.end).empty());
    }
  }
}
