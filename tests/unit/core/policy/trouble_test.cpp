// SPDX-License-Identifier: Apache-2.0
// What failures demand.
#include "core/policy/trouble.hpp"

#include "tests/unit/core/policy/helpers.hpp"

using namespace duet;
using duet::test::Scene;

namespace {

const std::string failed_stop = "primitive R\non R server1 failed stop-failed fail=stop:0:INFINITY:1:timed_out\n";

}  // namespace

TEST_CASE("trouble: a failed stop demands fencing, aimed at the boot", "[policy][S2][S4]") {
  Scene scene{failed_stop};
  const auto demands = scene.facts.fences;
  REQUIRE(demands.size() == 1);
  CHECK(demands[0].target == NodeId{1});
  CHECK(demands[0].boot == BootId{"boot-server1"});
  CHECK(demands[0].cause == CauseKind::stop_failed);
  CHECK(demands[0].resource == "R");
  CHECK(demands[0].why.find("stop timed out") != std::string::npos);
  CHECK(scene.facts.nodes[0].to_be_fenced);
  CHECK_FALSE(scene.facts.nodes[1].to_be_fenced);
}

TEST_CASE("trouble: no fencing where none may be, then the resource is blocked", "[policy][S2][S4][S11]") {
  const std::string reason =
      GENERATE(std::string{"property stonith-enabled=false\n"}, std::string{"nodevice\n"}, std::string{"quorate no\n"},
               std::string{"state server4 absent evidence=fenced\n"}, std::string{"state server4 present\n"},
               std::string{"property maintenance-mode=true\n"}, std::string{"node server1 maintenance=on\n"},
               std::string{"defaults is-managed=false\n"});
  CAPTURE(reason);
  Scene scene{reason + failed_stop};
  CHECK(scene.facts.fences.empty());
  CHECK_FALSE(scene.facts.nodes[0].to_be_fenced);
  REQUIRE(scene.status("R").blocked);
  CHECK(scene.status("R").blocked->reason == Reason::stop_failed);
}

TEST_CASE("trouble: what a node that is away has left behind demands nothing", "[policy]") {
  Scene scene{"state server1 absent unclean\n" + failed_stop};
  CHECK(scene.facts.fences.empty());
  CHECK_FALSE(scene.status("R").blocked);
}

TEST_CASE("trouble: failures are described for people, one line", "[policy]") {
  FailureRecord failure{Action::monitor, 30s, 1, {OpStatus::done, 7, "gone\nfor good", 0, 0}};
  CHECK(policy::describe(failure) == "30s-interval monitor failed with 7 (not running): \"gone\\nfor good\"");
  CHECK(policy::describe(failure, "n1") ==
        "30s-interval monitor failed with 7 (not running) on n1: \"gone\\nfor good\"");
  failure.action = Action::start;
  failure.last.status = OpStatus::timed_out;
  failure.last.reason.clear();
  CHECK(policy::describe(failure) == "start timed out");
  failure.last.status = OpStatus::error;
  CHECK(policy::describe(failure) == "start was aborted");
  failure.last.status = OpStatus::not_installed;
  CHECK(policy::describe(failure) == "start failed: not installed");
  failure.last.status = OpStatus::not_supported;
  CHECK(policy::describe(failure) == "start failed: not supported");
  failure.last = {OpStatus::done, 42, "", 0, 0};
  CHECK(policy::describe(failure) == "start failed with 42");  // a code that has no word
}

TEST_CASE("trouble: multiple-active=block holds while the duetd of the other copy is restarted", "[policy][L6]") {
  const auto blocked = [](const std::string& meta, const std::string& rest) {
    Scene scene{"primitive R " + meta + "\non R server1 running\n" + rest};
    return scene.status("R").blocked.has_value();
  };
  const std::string block = "multiple-active=block";
  const std::string doubt = "on R server4 unknown unprobed may-run\n";
  const std::string away = "state server4 absent\n";
  CHECK(blocked(block, away + doubt));
  CHECK(blocked(block, "state server4 present unreported\n" + doubt));
  CHECK(blocked(block, "state server4 present\n" + doubt));

  CHECK_FALSE(blocked("multiple-active=stop_start", away + doubt));
  CHECK_FALSE(blocked(block + " target-role=Stopped", away + doubt));
  CHECK_FALSE(blocked(block, "property stop-all-resources=true\n" + away + doubt));
  CHECK_FALSE(blocked(block, away + "on R server4 unknown unprobed\n"));
  CHECK_FALSE(blocked(block, "state server4 present\non R server4 stopped may-run\n"));
  CHECK_FALSE(blocked(block, "state server4 absent unclean\n" + doubt));
  CHECK_FALSE(blocked(block, "state server4 absent evidence=clean_leave\n" + doubt));
  CHECK_FALSE(blocked(block, "state server1 joined leaving\n" + away + doubt));
}

TEST_CASE("trouble: a text of the plan quotes only the reason of a failure", "[policy][SEC-SECRET]") {
  ClusterState state;
  const FailureRecord failure{Action::stop, 0s, 1, {.exit_code = 1, .reason = worded("own: {}", quotation("a\"b"))}};
  const std::string text = policy::describe(failure, "server1") + "; more";
  CHECK_FALSE(policy::attributed(text, state).is_attributed());
  state.resources["R"].on[NodeId{1}].failures = {failure};
  CHECK(policy::attributed(text, state).for_readers("?") == "stop failed with 1 (error) on server1: \"own: ?\"; more");
}
