// SPDX-License-Identifier: Apache-2.0
// See furnished.hpp.
#include "tests/unit/cli/furnished.hpp"

#include "tests/catch.hpp"

namespace duet::cli::test {

namespace {

const std::string furnished_key(64, 'a');

SetupResult full_answer(const SetupRequestBody& /*request*/, const std::function<void(SetupProgress)>& /*say*/) {
  SetupResult result;
  result.text = "CODE";
  for (const std::string name : {"server1", "server4"}) {
    NodeFacts facts;
    facts.name = name;
    facts.version = "0.1.0";
    facts.cluster = "TestCluster";
    result.nodes.push_back({name, {}, facts, {}});
  }
  result.hosts = {{"server1", {"10.0.0.1"}, 2224, furnished_key}};
  return result;
}

}  // namespace

FakeDaemon furnished() {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.admind.answer = full_answer;
  const ClusterConfig first = daemon.view.effective;
  for (const char* line : {"property set no-quorum-policy=stop", "resource defaults update resource-stickiness=1",
                           "resource op defaults update timeout=1min", "node attribute server1 rack=7",
                           "node utilization server1 cpu=4", "stonith level add 1 server4 vmfence",
                           "constraint location hagroup prefers server1=50", "constraint order VIP then haproxy",
                           "constraint colocation add haproxy with VIP", "resource ban hagroup server4 lifetime=1h",
                           "resource meta VIP priority=5", "resource meta hagroup resource-stickiness=100",
                           "resource utilization VIP cpu=1", "resource track VIP old weight=1",
                           "alert create id=hook type=webhook url=https://one.example/ meta summary=true",
                           "alert recipient add hook id=ops value=https://two.example/ description=second"}) {
    const Printed done = duet(daemon, std::string{line});
    INFO(line << "\n" << done.err);
    REQUIRE(done.code == 0);
  }
  daemon.events.items = {
      {.number = 1, .unix_ms = 1, .took_ms = 1, .kind = EventKind::fencing, .node = server1, .text = "lost"},
      {.number = 2, .cause = 1, .unix_ms = 2, .node = server4, .subject = "VIP", .text = "started"}};
  daemon.history.items = {{{1, 13}, furnished_key, "root@server1", "first", 0, first},
                          {{1, 14}, furnished_key, "root@server1", "second", 1'700'000'000'000, daemon.view.effective}};
  daemon.view.committed.position = {1, 14};
  daemon.requests.clear();
  daemon.questions = 0;
  return daemon;
}

}  // namespace duet::cli::test
