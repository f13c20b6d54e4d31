// SPDX-License-Identifier: Apache-2.0
// duet why RESOURCE: the next step, and what it waits for.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

using Catch::Contains;

TEST_CASE("why: of what is disabled and still runs, what its stop waits for", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (auto& primitive : daemon.view.effective.primitives) primitive.meta["target-role"] = "Stopped";
  daemon.view.state.nodes[server4].membership = Membership::present;
  daemon.view.state.nodes[server4].reported = true;
  CHECK_THAT(duet(daemon, "why haproxy").out, Contains("next: stop on server1 now\n"));

  ClusterConfig& prepared = daemon.view.state.prepared.emplace().entry.config = daemon.view.effective;
  prepared.properties["maintenance-mode"] = "true";
  CHECK_THAT(
      duet(daemon, "why haproxy").out,
      Contains(
          "next: stop on server1, waits: a pending change puts it in maintenance and may take effect when server4"));
}

TEST_CASE("why: a fence device that fails on both nodes is a warning while the service runs", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.devices = {{"vmfence", server1, true, false, "no host", 0},
                         {"vmfence", server4, true, false, "no host", 0}};
  CHECK(duet(daemon, "status --check").code == 1);
  CHECK_THAT(duet(daemon, "why health").out, Contains("WARNING: fence device vmfence: failing") && !Contains("DOWN"));
}

TEST_CASE("why: a node that an earlier member cannot use is not possible for a later one", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  stop_everywhere(daemon.view, "haproxy");
  daemon.view.effective.locations.push_back({"away", "haproxy", server1, Score::minus_infinity()});
  daemon.view.state.nodes[server4].fitness.add({Ability::start, "/run is full", false, Shortage::space});
  for (const char* command : {"why haproxy", "why-not haproxy server4"}) {
    CHECK_THAT(duet(daemon, command).out,
               Contains("server4: no - VIP, which starts before it, cannot: ") && Contains("/run is full"));
  }
}

TEST_CASE("why: a restart that is delayed is not announced for now", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  stop_everywhere(daemon.view, "haproxy");
  daemon.view.state.resources["haproxy"].last_node = server1;
  daemon.view.state.resources["haproxy"].on[server1].quick_failures = 4;
  CHECK_THAT(duet(daemon, "why haproxy").out, Contains("next: start on server1, 2s after its last failure"));
  CHECK_THAT(duet(daemon, "why health").out,
             Contains("it is being restarted on server1") && Contains("restarts are delayed by 2s"));
}

TEST_CASE("why: until an attempt to fence has failed, no action is needed", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = states().at("down-unfenced")();
  const std::string question = GENERATE("why hagroup", "why VIP", "why server1");
  CHECK_THAT(duet(daemon, question).out, Contains("stonith confirm") && !Contains("No action is needed"));
  FencingProgress& progress = daemon.view.fencing.at(0);
  progress.attempts = 0;
  progress.last_error.clear();
  progress.next_try_ms = GENERATE(0, 3000);
  CHECK_THAT(duet(daemon, question).out, Contains("No action is needed.") && !Contains("stonith confirm"));
  progress.last_error = "no usable fence device covers it";
  progress.next_try_ms = 1000;
  CHECK_THAT(duet(daemon, question).out, Contains("stonith confirm") && !Contains("No action is needed"));
}

TEST_CASE("why: a member that both nodes allow names the member that it waits for", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* id : {"VIP", "haproxy"}) stop_everywhere(daemon.view, id);
  daemon.view.effective.primitives.front().meta["target-role"] = "Stopped";
  CHECK_THAT(duet(daemon, "why haproxy").out, Contains("VIP"));
}

TEST_CASE("why: a failing fence device covers nothing yet, and has a next step", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  CHECK_THAT(duet(daemon, "why vmfence").out, Contains("server1: covered\n") && !Contains("duet stonith test"));
  daemon.view.devices = {{"vmfence", server4, true, false, "no host", 0}};
  CHECK_THAT(duet(daemon, "why vmfence").out, !Contains("covered\n") && Contains("duet stonith test"));
}

TEST_CASE("why: an explanation exits with 0, also of what is as it should be", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* line : {"why hagroup", "why VIP", "why server1", "why vmfence"}) CHECK(duet(daemon, line).code == 0);
  for (const char* line : {"why health", "why-not VIP server1"}) CHECK(duet(daemon, line).code == 1);
}

TEST_CASE("why: the end of a maintenance is advised only after the lost node is dealt with", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = states().at("down-unfenced")();
  const bool is_of_cluster = GENERATE(false, true);
  ClusterConfig& config = daemon.view.effective;
  for (Node& node : config.nodes)
    (is_of_cluster ? config.properties["maintenance-mode"] : node.attributes["maintenance"]) = "true";
  const std::string said = duet(daemon, "why hagroup").out;
  INFO(said);
  const std::size_t end = said.find(is_of_cluster ? "maintenance-mode=false" : "node unmaintenance");
  REQUIRE(end != std::string::npos);
  CHECK(said.find("duet stonith confirm") < end);
}

}  // namespace duet::cli::test
