// SPDX-License-Identifier: Apache-2.0
// Which copies are stopped.
#include "core/policy/recovery.hpp"

#include <algorithm>

#include "core/policy/trouble.hpp"
#include "tests/unit/core/policy/helpers.hpp"

using namespace duet;
using duet::test::Scene;

namespace {

std::vector<policy::Need> needs(Scene& scene) {
  const auto placed = policy::place_all(scene.facts);
  return policy::find_needs(scene.facts, placed);
}

}  // namespace

TEST_CASE("recovery: nothing is stopped or started where all is well", "[policy]") {
  Scene scene{"primitive R\nprimitive S\non R server1 running\non S server4 running\n"};
  for (const auto& need : needs(scene)) {
    CHECK_FALSE(need.goes_down());
    CHECK_FALSE(need.starts);
  }
}

TEST_CASE("recovery: a restart takes down what starts after it, through the whole chain", "[policy][S14]") {
  Scene scene{
      "primitive A\nprimitive B\nprimitive C\nprimitive D\norder o1 A then B\norder o2 B then C\n"
      "on A server1 failed needs-stop fail=monitor:10s:1:1\non B server4 running\non C server1 running\n"
      "on D server1 running\n"};
  const auto all = needs(scene);
  CHECK(all[scene.at("A")].stop[0]);
  CHECK(all[scene.at("B")].stop[1]);
  CHECK(all[scene.at("C")].stop[0]);
  CHECK_FALSE(all[scene.at("D")].goes_down());
}

TEST_CASE("recovery: nothing is ordered on a node that will be fenced", "[policy]") {
  Scene scene{
      "primitive R\nprimitive S target-role=Stopped\non R server1 failed stop-failed fail=stop:0:INFINITY:1\n"
      "on S server1 running\n"};
  const auto all = needs(scene);
  CHECK_FALSE(all[scene.at("R")].stop[0]);
  CHECK_FALSE(all[scene.at("S")].stop[0]);
}

TEST_CASE("recovery: two copies go together unless the rule is another one", "[policy]") {
  const auto copies = [](const char* rule) {
    Scene scene{std::string{"primitive R multiple-active="} + rule + "\non R server1 running\non R server4 running\n"};
    const auto need = needs(scene)[0];
    return std::count_if(need.stop.begin(), need.stop.end(), [](const auto& why) { return why.has_value(); });
  };
  CHECK(copies("stop_start") == 2);
  CHECK(copies("stop_only") == 2);
  CHECK(copies("stop_unexpected") == 1);
  CHECK(copies("block") == 0);
}

TEST_CASE("recovery: needs_stop of a healthy resource restarts it in place (changed parameters)", "[policy]") {
  Scene scene{"primitive R\non R server4 running needs-stop\n"};
  const auto need = needs(scene)[0];
  CHECK(need.stop[1]);
  CHECK(need.starts);
}

TEST_CASE("recovery: what a joining node holds is neither stopped nor started", "[policy][S1]") {
  const auto* const state = GENERATE("unknown unprobed may-run", "running");
  CAPTURE(state);
  Scene scene{std::string{"primitive R\nprimitive S\norder o R then S\nstate server4 present\nlast R server4\n"} +
              "on S server1 running\non R server4 " + state + "\n"};
  for (const auto& need : needs(scene)) {
    CHECK_FALSE(need.goes_down());
    CHECK_FALSE(need.starts);
  }
}

TEST_CASE("recovery: nothing makes room for what may be active twice while a duetd restarts", "[policy][L6]") {
  const std::string shunned = GENERATE("R", "D");
  CAPTURE(shunned);
  Scene scene{"primitive R multiple-active=block\nprimitive D\nprimitive G\norder o R then D\ncolocation c G with " +
              shunned +
              " -INFINITY\nstate server1 present\non R server1 unknown unprobed may-run\non R server4 running\n"
              "on G server4 running\n"};
  CHECK_FALSE(needs(scene)[scene.at("G")].goes_down());
}

TEST_CASE("recovery: nor for what is held on both nodes by one that is active twice", "[policy][L6]") {
  const std::string chain = GENERATE("group g F M R\n", "order o F then M\norder p M then R\n");
  const std::string there = GENERATE(
      "state server1 absent\non F server1 unknown may-run\non R server1 unknown may-run\n",
      "state server1 present\non F server1 running\non R server1 unknown unprobed may-run\n",
      "state server1 present\non F server1 running\non R server1 running\n", "state server1 absent evidence=fenced\n");
  CAPTURE(chain, there);
  Scene scene{"primitive F\nprimitive M\nprimitive R multiple-active=block\nprimitive G\n" + chain +
              "colocation c G with F -INFINITY\n" + there +
              "on F server4 running\non M server4 running\non R server4 running\non G server4 running\n"};
  CHECK(needs(scene)[scene.at("G")].goes_down() == there.ends_with("fenced\n"));
}
