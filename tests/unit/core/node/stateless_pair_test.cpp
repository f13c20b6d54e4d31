// SPDX-License-Identifier: Apache-2.0
// A pair without a fence device (S18), and a stateless service on a node that boots alone (S3e, S26).
#include "tests/unit/core/node/stateless_pair.hpp"

namespace duet::test {

TEST_CASE_METHOD(StatelessPair, "stateless pair: it is healthy, takes over and fences nobody", "[node][S18][S26]") {
  become_stateless_pair();
  CHECK(health().empty());
  node(other).log.clear();
  lose(active);
  pass(60s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  CHECK(node(other).core->view(now, {}).fencing.empty());
  CHECK(std::ranges::none_of(node(other).log, [](const std::string& line) { return line.contains("fenc"); }));
  CHECK(health().front().severity == Severity::warning);
  const auto refusal = edit(other, timeout_edit("30s")).error;
  REQUIRE(refusal);
  CHECK_THAT(refusal->fix, Catch::Contains("stonith confirm") && !Catch::Contains("restore fencing"));
}

TEST_CASE_METHOD(StatelessBesideClone, "stateless pair: any other resource waits, and holds nothing back",
                 "[node][S18]") {
  become_stateless_pair();
  CHECK(health().empty());
  change({CreateResource{primitive("db"), std::nullopt}});
  CHECK_FALSE(runs_on("db"));
  node(other).running["proxy"] = false;
  pass(30s);
  CHECK(node(other).running["proxy"]);
  lose(active);
  pass(5s);
  CHECK((node(other).running["ip"] && !node(other).running["db"]));
}

TEST_CASE_METHOD(StatelessPair, "stateless pair: it goes on once the peer's duetd has stayed away", "[node][S26]") {
  become_stateless_pair();
  lose(active, LeaveReason::process_down);
  pass(29s);
  CHECK(changes(other).empty());
  pass(6s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "stateless pair: it is refused beside 0.6.0", "[node][S17]") {
  node(other).minor = 6;
  restart(other);
  meet();
  change({UpdateResource{"db", {}, {{"target-role", "Stopped"}}, {}}});
  const auto refusal = edit(active, {DeleteObjects{{"db", "vmfence"}, false}}).error;
  REQUIRE(refusal);
  CHECK_THAT(refusal->what + refusal->why, Catch::Contains("stateless services without a fence device"));
}

TEST_CASE_METHOD(StatelessPair, "lone start: only a stateless service starts, after the detection time",
                 "[node][S26]") {
  boot_alone(other);
  pass(1s);
  CHECK(changes(other).empty());
  pass(3s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
  pass(200s);
  CHECK(changes(other).size() == 2);
  CHECK(node(other).wait_cancellations == 0);
  CHECK(state(other).fencing.empty());
  CHECK_FALSE(state(other).node(active).evidence);
  CHECK(says(Code::resource_unfenced, "has started alone with the configuration that it last stored"));
}

TEST_CASE_METHOD(StatelessPair, "lone start: it waits as long if no address is asked for", "[node][S26]") {
  change({UpdateResource{"ip", {{"duplicate_check", "false"}}, {}, {}}});
  boot_alone(other);
  pass(1s);
  CHECK(changes(other).empty());
  pass(3s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessBesideClone, "lone start: the clone of the service starts too", "[node][S26]") {
  boot_alone(other);
  pass(5s);
  CHECK(changes(other) == Calls{"start proxy", "start ip"});
}

TEST_CASE_METHOD(StatelessPair, "lone start: it follows the stored configuration, and the answers", "[node][S26]") {
  SECTION("standby") {
    change({SetNodeAttributes{{other}, {{"standby", "on"}}}});
  }
  SECTION("maintenance") {
    change({SetNodeAttributes{{GENERATE(n1, n4)}, {{"maintenance", "on"}}}});
  }
  SECTION("disabled") {
    change({UpdateResource{"web", {}, {{"target-role", "Stopped"}}, {}}});
  }
  SECTION("the peer answers") {
    peer_answers(other);
  }
  boot_alone(other);
  pass(60s);
  CHECK(changes(other).empty());
}

TEST_CASE_METHOD(StatelessPair, "lone start: its copy yields to one on a node that had joined", "[node][S26][ST3]") {
  node(active).hears_neighbours = GENERATE(false, true);
  lose(other);
  pass(5s);
  boot_alone(other);
  pass(5s);
  REQUIRE(changes(other) == Calls{"start ip", "start proxy"});
  if (GENERATE(false, true)) {
    restart(other);
    alone(other, true);
  }
  node(active).up = true;
  meet();
  pass(2s);
  CHECK(changes(other) == Calls{"start ip", "start proxy", "stop ip", "stop proxy"});
  CHECK(changes(active).empty());
  CHECK(node(active).announced == Calls{"192.0.2.1"});
}

TEST_CASE_METHOD(StatelessPair, "lone start: a peer that boots later finds the service running", "[node][S26]") {
  boot_alone(other);
  pass(5s);
  boot(active, "later");
  meet();
  pass(3s);
  CHECK(std::ranges::count(changes(other), "stop ip") == 0);
  CHECK((runs_on("ip") == other && runs_on("db")));
  CHECK_FALSE(says(Code::resource_unfenced, ""));
}

}  // namespace duet::test
