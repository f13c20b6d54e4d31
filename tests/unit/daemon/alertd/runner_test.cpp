// SPDX-License-Identifier: Apache-2.0
// Deliveries to real agents: what succeeds, fails, hangs or cannot be run.
#include "tests/unit/daemon/alertd/rig.hpp"

namespace duet::alertd {

namespace {

DeliveryResult delivered(Rig& rig, const Alert& alert) {
  std::vector<DeliveryResult> results;
  Attempt attempt;
  attempt =
      deliver(*rig.loop, rig.settings, {destinations_of(alert).at(0), test_notification({"pair", "server1", 1}, 1)}, {},
              1, [&](const DeliveryResult& result) {
                results.push_back(result);
                attempt.reset();
              });
  REQUIRE(rig.run_until([&] { return !results.empty(); }));
  return results.front();
}

}  // namespace

TEST_CASE("runner: an agent gets its environment as text, and its failure is reported with its last line", "[alertd]") {
  Rig rig;
  rig.start_runner();
  const std::string writes = rig.agent(R"(printf %s "$CRM_alert_recipient" >"$HOME/got")");
  CHECK(delivered(rig, {"a", writes, "", {}, {}, {{"r", "$(id) `id` \"x"}}}).error.empty());
  CHECK(rig.file("got") == "$(id) `id` \"x");
  const std::string fails = rig.agent(R"(seq 100000; echo "wrong password $password" >&2; exit 3)");
  const DeliveryResult failed = delivered(rig, {"a", fails, "", {{"password", "canary"}}});
  CHECK(failed.error == "exit status 3: wrong password <hidden>");
  CHECK_FALSE(failed.retry);
  CHECK(delivered(rig, {"a", rig.agent("kill -9 $$")}).error == "killed by signal 9");
}

TEST_CASE("runner: an agent that hangs is killed at its timeout, with its children", "[alertd]") {
  Rig rig;
  rig.start_runner();
  const std::string hangs = rig.agent(R"(trap '' TERM; sleep 1000 & echo $! >"$HOME/child"; wait)");
  REQUIRE(test::with_growing_limit(2s, [&](Duration limit) {
    const std::string timeout = std::to_string(limit / 1s) + "s";
    CHECK(delivered(rig, {"a", hangs, "", {}, {{"timeout", timeout}}}).error == "timed out after " + timeout);
    return !rig.file("child").empty();
  }));
  const std::string command_line = "/proc/" + std::to_string(std::stoi(rig.file("child"))) + "/cmdline";
  CHECK(rig.run_until([&] { return read_file(command_line).value_or("").empty(); }));
}

TEST_CASE("runner: what cannot be run is refused, and only what has not run is retried", "[alertd]") {
  Rig rig;
  CHECK(delivered(rig, {"a", rig.agent("true")}).retry);
  rig.start_runner();
  CHECK_THAT(delivered(rig, {"a", rig.directory + "/none"}).error, Catch::EndsWith("No such file or directory"));
  CHECK_THAT(delivered(rig, {"a", rig.agent("true", 0644)}).error, Catch::EndsWith("is not an executable file"));
  CHECK_THAT(delivered(rig, {"a", rig.agent("true", 0777)}).error, Catch::EndsWith("can be written by everyone"));
  const DeliveryResult lacking =
      delivered(rig, {"a", rig.agent("true"), "", {{"token", "secret:" + std::string(32, '0')}}});
  CHECK_THAT(lacking.error, Catch::StartsWith("its secret is not on this node"));
  CHECK(lacking.retry);
}

}  // namespace duet::alertd
