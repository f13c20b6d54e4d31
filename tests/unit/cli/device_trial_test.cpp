// SPDX-License-Identifier: Apache-2.0
// stonith test: what both nodes find about each device, in words. Trials before a commit: commands_test.cpp.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("stonith test: each step of each node with its time, what is wrong is told as at its creation",
          "[cli][stonith]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const std::string steps = "12 monitor\n10 list\n11 status on Node1\n9 status off Node4\n";
  daemon.trial = {{server1, TrialFault::none, "", "", steps},
                  {server4, TrialFault::not_tried, "", "", "it is not in the cluster"}};
  const Printed good = duet(daemon, "stonith test server4");
  CHECK(good.code == 0);
  CHECK(good.out ==
        "vmfence (fence_xvm)\n"
        "  server1: host and key 12 ms, list of machines 10 ms, Node1 on 11 ms, Node4 off 9 ms\n"
        "  server4: not tested: it is not in the cluster\n");
  CHECK(daemon.requests.empty());
  daemon.trial[1] = {server4, TrialFault::no_answer, "", "", "Invalid response to challenge"};
  const Printed bad = duet(daemon, "stonith test");
  CHECK(bad.code == 1);
  CHECK_THAT(bad.out, Catch::EndsWith("  server4: FAILED\n"));
  CHECK_THAT(bad.err, Catch::StartsWith("Error: vmfence: a host answered, but the key differs\n") &&
                          !Catch::Contains("--no-proof"));
  const Printed json = duet(daemon, "stonith test --output-format=json");
  CHECK(json.code == 1);
  CHECK_THAT(json.out, Catch::Contains("\"works\": false") && Catch::Contains("\"took_ms\": 12"));
  daemon.view = empty_view();
  CHECK(duet(daemon, "stonith test").code == 1);
}

TEST_CASE("stonith: a device or level that would act on the wrong machine is refused, also without a test",
          "[cli][stonith]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const std::string options : {"", " --no-proof", " --dry-run"}) {
    const Printed done = duet(daemon, "stonith create one fence_xvm plug=Node1" + options);
    CHECK(done.code == 1);
    CHECK_THAT(done.err, Catch::Contains("which node the plug 'Node1' belongs to"));
  }
  CHECK(duet(daemon, "stonith update vmfence 'pcmk_host_map=server1:Node1;server4:Node1'").code == 1);
  daemon.view.effective.devices[0].parameters["pcmk_host_map"] = "server1:Node1";
  CHECK_THAT(duet(daemon, "stonith level add 1 server4 vmfence").err, Catch::Contains("vmfence cannot fence server4"));
  CHECK(daemon.requests.empty());
}

TEST_CASE("stonith: a fault that a stored device already has does not block another change to it", "[cli][stonith]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.devices[0].parameters = {{"plug", "Node1"}};
  const Printed done = duet(daemon, "stonith update vmfence timeout=5 --no-proof");
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Catch::Contains("Warning: vmfence: it is not configured which node"));
}

TEST_CASE("stonith test: a host that fence_virt cannot reach is told from one that rejects it", "[cli][stonith]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.devices[0].agent = "fence_virt";
  daemon.view.effective.devices[0].parameters["ipaddr"] = "192.0.2.1";
  daemon.trial[0] = {server1, TrialFault::no_answer, "", "", "Unable to connect to the host 192.0.2.1 on TCP port"};
  CHECK_THAT(duet(daemon, "stonith test").err, Catch::Contains("no connection to TCP port 1229 of the host 192.0.2.1"));
  daemon.trial[0].said = "Hint: ... if this node's address 192.0.2.11 is in none of its groups.";
  CHECK_THAT(duet(daemon, "stonith test").err, Catch::Contains("the host rejects the requests of server1"));
}

TEST_CASE("stonith test: the cause is the agent's error, not its first or its last line", "[cli][stonith]") {
  const auto row = GENERATE(values<std::pair<std::string, std::string>>({
      {"2026-01-02 03:04:05,678 WARNING: Parse error: Ignoring unknown option 'x=1'\n\n"
       "2026-01-02 03:04:05,679 ERROR: Failed: You have to enter fence address\n\n"
       "2026-01-02 03:04:05,680 ERROR: Please use '-h' for usage\n\n",
       "Failed: You have to enter fence address"},
      {"Traceback (most recent call last):\n  File \"fence_x\", line 3\nKeyError: 'token'\n", "KeyError: 'token'"},
      {"\n \n", "its agent printed no error message"},
  }));
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.devices[0].agent = "fence_apc";
  daemon.trial[0] = {server1, TrialFault::no_answer, "", "", row.first};
  CHECK_THAT(duet(daemon, "stonith test --output-format=json").out,
             Catch::Contains("\"cause\": \"" + row.second + "\""));
  const Printed text = duet(daemon, "stonith test");
  CHECK_THAT(text.out + text.err, !Catch::Contains("WARNING") && !Catch::Contains("for usage"));
}

TEST_CASE("stonith: a host map in one of Pacemaker's spellings reaches duetd in the stored form", "[cli][stonith]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  REQUIRE(duet(daemon, "stonith create two fence_xvm 'pcmk_host_map=server1=vm1 server4:vm4' --no-proof").code == 0);
  const auto& edits = std::get<std::vector<ConfigEdit>>(daemon.requests.at(0).body);
  CHECK(std::get<CreateDevice>(edits.at(0)).device.parameters.at("pcmk_host_map") == "server1:vm1;server4:vm4");
}

TEST_CASE("stonith test: a callback that the node drops is not blamed on the host", "[cli][stonith]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.trial[1] = {server4, TrialFault::no_answer, "", "",
                     "Timed out waiting for response\nThe host 10.0.0.1 received the request and called back to TCP "
                     "port 40123, but something on this machine drops that connection."};
  const std::string fix =
      "on server4: allow TCP port 1229 from the host, and set callback_port=1229 on vmfence; with firewalld: "
      "firewall-cmd --permanent --add-service=duet && firewall-cmd --reload";
  CHECK_THAT(duet(daemon, "stonith test").err, Catch::Contains(fix));
  CHECK_THAT(duet(daemon, "doctor fence").out, Catch::Contains(fix));
}

}  // namespace duet::cli::test
