// SPDX-License-Identifier: Apache-2.0
// The questions of a trial, in their order, and what each answer proves.
#include "core/fencing/trial.hpp"

#include "tests/catch.hpp"

using namespace duet;

namespace {

constexpr NodeId server1{1};
constexpr NodeId server4{4};
constexpr const char* uuid1 = "8c1f0000-1111-2222-3333-444455550001";
constexpr const char* uuid4 = "8c1f0000-1111-2222-3333-444455550004";

ClusterConfig cluster() {
  ClusterConfig config;
  config.nodes = {{server1, "server1", {}}, {server4, "server4", {}}};
  return config;
}

/// A device that has the machines Node1 and Node4, both running.
struct Bench {
  explicit Bench(Attributes parameters, Trier trier = {server1, ""})
      : trial{cluster(), {"vmfence", "fence_xvm", std::move(parameters), {}, {}}, std::move(trier)} {}

  /// Answers everything; the finding.
  TrialFinding run() {
    while (const auto call = trial.next()) {
      asked.push_back(call->action + (call->parameters.contains("plug") ? " " + call->parameters.at("plug") : ""));
      timeouts.push_back(call->timeout);
      REQUIRE(asked.size() < 10);
      const auto [code, output] = answer(*call);
      OpOutcome outcome;
      outcome.exit_code = code;
      outcome.took_ms = 10 + static_cast<std::int64_t>(asked.size());
      if (code < 0) outcome.status = code == -1 ? OpStatus::timed_out : OpStatus::not_installed;
      trial.ended(outcome, output, alive);
    }
    return *trial.finding();
  }
  std::pair<int, std::string> answer(const RunFenceAgent& call) {
    const auto forced = answers.find(asked.back());
    if (forced != answers.end()) return forced->second;
    if (call.action == "metadata") return {0, metadata};
    if (call.action == "list") {
      return {0, std::string{"Node1 "} + uuid1 + " on\nNode4 " + uuid4 + " on\n"};
    }
    return {0, ""};
  }

  std::string metadata =
      "<action name=\"off\"/><action name=\"on\"/><action name=\"status\"/><action name=\"monitor\"/>"
      "<action name=\"list\"/>";
  std::map<std::string, std::pair<int, std::string>> answers;
  std::vector<std::string> asked;
  std::vector<Duration> timeouts;
  std::set<NodeId> alive{server1, server4};
  DeviceTrial trial;
};

const Attributes good_map{{"pcmk_host_map", "server1:Node1;server4:Node4"}};

}  // namespace

TEST_CASE("trial: monitor, list, and the power state of each plug, then nothing speaks against the device",
          "[fencing][trial]") {
  Bench bench{good_map};
  CHECK(bench.run().fault == TrialFault::none);
  CHECK(bench.asked == std::vector<std::string>{"metadata", "monitor", "list", "status Node1", "status Node4"});
  CHECK_FALSE(bench.trial.next());
}

TEST_CASE("trial: a device that works tells each step and how long it took", "[fencing][trial]") {
  Bench bench{{{"pcmk_host_map", "server1:Node1;server4:Node 4"}}, {server1, ""}};
  bench.alive = {server1};
  bench.answers["list"] = {0, std::string{"Node1 "} + uuid1 + " on\n"};
  bench.answers["status Node 4"] = {0, ""};
  const TrialFinding finding = bench.run();
  CHECK(trial_steps(finding) == std::vector<TrialStep>{{"monitor", "", false, 12},
                                                       {"list", "", false, 13},
                                                       {"status", "Node1", false, 14},
                                                       {"status", "Node 4", false, 15}});
  Bench off{good_map};
  off.alive = {server1};
  off.answers["status Node4"] = {2, ""};
  CHECK(trial_steps(off.run()).back() == TrialStep{"status", "Node4", true, 15});
  CHECK(trial_steps({server1, TrialFault::no_answer, "", "", "12 monkeys"}).empty());
  CHECK(trial_steps({server1, TrialFault::none, "", "", ""}).empty());
}

TEST_CASE("trial: the first bad answer ends it, with the agent's words", "[fencing][trial]") {
  struct Row {
    const char* name;
    std::string question;
    std::pair<int, std::string> answer;
    TrialFault fault;
    const char* target;
    const char* said;
  };
  const auto row = GENERATE(values<Row>({
      {"no agent", "metadata", {-2, ""}, TrialFault::no_agent, "", ""},
      {"dead", "monitor", {1, "Timed out\nmore\n"}, TrialFault::no_answer, "", "Timed out\nmore\n"},
      {"hangs", "monitor", {-1, ""}, TrialFault::no_answer, "", "its agent timed out"},
      {"unknown", "status Node4", {1, "knows no domain"}, TrialFault::no_power_state, "server4", "knows no domain"},
      {"silent",
       "status Node1",
       {9, ""},
       TrialFault::no_power_state,
       "server1",
       "its agent exited with code 9 and no message"},
      {"off", "status Node4", {2, "Status: OFF"}, TrialFault::alive_but_off, "server4", ""},
  }));
  CAPTURE(row.name);
  Bench bench{good_map};
  bench.answers[row.question] = row.answer;
  const TrialFinding finding = bench.run();
  CHECK(finding.node == server1);
  CHECK(finding.fault == row.fault);
  CHECK(finding.target == row.target);
  CHECK(finding.said == row.said);
  CHECK(bench.asked.back() == row.question);
}

TEST_CASE("trial: off is an answer for a node that is not in the cluster", "[fencing][trial]") {
  Bench bench{good_map};
  bench.alive = {server1};
  bench.answers["status Node4"] = {2, ""};
  CHECK(bench.run().fault == TrialFault::none);
}

TEST_CASE("trial: of two supplies of a living node one may be off, not both", "[fencing][trial]") {
  for (const bool both : {false, true}) {
    Bench bench{{{"pcmk_host_map", "server4:A4,B4"}}};
    bench.answers["list"] = {1, ""};
    bench.answers["status A4"] = {2, ""};
    if (both) bench.answers["status B4"] = {2, ""};
    CHECK(bench.run().fault == (both ? TrialFault::alive_but_off : TrialFault::none));
  }
}

TEST_CASE("trial: a host that calls a machine off which it does not have is seen through its list",
          "[fencing][trial][E14][R48]") {
  Bench bench{{{"pcmk_host_map", "server1:Node1;server4:Node 4"}}};
  bench.alive = {server1};
  bench.answers["status Node 4"] = {2, ""};
  const TrialFinding finding = bench.run();
  CHECK(finding.fault == TrialFault::unknown_plug);
  CHECK(finding.plug == "Node 4");
  CHECK(finding.said == "Node1, Node4");
}

TEST_CASE("trial: a swapped map is seen on each node by its own UUID, though all machines run",
          "[fencing][trial][E16]") {
  const Attributes swapped{{"pcmk_host_map", "server1:Node4;server4:Node1"}};
  CHECK(Bench{swapped}.run().fault == TrialFault::none);  // a machine without a UUID cannot know
  Bench bench{swapped, {server4, uuid4}};
  const TrialFinding finding = bench.run();
  CHECK(finding.fault == TrialFault::other_machine);
  CHECK(finding.target == "server1");
  CHECK(finding.plug == "Node4");
  CHECK(finding.said == std::string{uuid4} + "\nNode4");
  CHECK(Bench{good_map, {server4, uuid4}}.run().fault == TrialFault::none);
  CHECK(Bench{{{"pcmk_host_map", std::string{"server1:"} + uuid1 + ";server4:Node4"}}, {server1, uuid1}}.run().fault ==
        TrialFault::none);
  Bench third{{{"pcmk_host_map", "server1:web3;server4:Node4"}}, {server1, uuid1}};
  third.answers["list"] = {0, std::string{"Node1 "} + uuid1 + " on\nweb3 " + uuid4 + " on\n"};
  CHECK(third.run().target == "server1");
  Bench misspelt{{{"pcmk_host_map", "server1:Node 1;server4:Node4"}}, {server1, uuid1}};
  misspelt.answers["status Node 1"] = {1, "knows no domain"};
  CHECK(misspelt.run().fault == TrialFault::no_power_state);
}

TEST_CASE("trial: without a map the list says for which nodes it is", "[fencing][trial]") {
  Bench bench{{}};
  bench.answers["list"] = {0, "server4\nother\n"};
  CHECK(bench.run().fault == TrialFault::none);
  CHECK(bench.asked == std::vector<std::string>{"metadata", "monitor", "list", "status server4"});
  Bench nobody{{}};
  nobody.answers["list"] = {0, "other\n"};
  CHECK(nobody.run().fault == TrialFault::unknown_plug);
  Bench silent{{}};
  silent.answers["list"] = {1, "no list today"};
  CHECK(silent.run().said == "no list today");
}

TEST_CASE("trial: an agent without list and status is proven by its monitor", "[fencing][trial]") {
  Bench bench{good_map};
  bench.metadata = "<action name=\"off\"/><action name=\"monitor\"/>";
  CHECK(bench.run().fault == TrialFault::none);
  CHECK(bench.asked == std::vector<std::string>{"metadata", "monitor"});
}

TEST_CASE("trial: fence_xvm is asked for seconds, unless its own time-out is configured", "[fencing][trial]") {
  Bench bench{good_map};
  bench.trial.ended({}, bench.metadata, {});
  CHECK(bench.trial.next()->parameters.at("timeout") == "4");
  Bench own{{{"timeout", "7"}}};
  own.trial.ended({}, own.metadata, {});
  CHECK(own.trial.next()->parameters.at("timeout") == "7");
}

TEST_CASE("trial: one that is given up has that as its finding, and no later answer changes it", "[fencing][trial]") {
  Bench bench{good_map};
  bench.trial.give_up(TrialFault::no_answer, "duet-execd was lost");
  bench.trial.ended({}, bench.metadata, bench.alive);
  bench.trial.give_up(TrialFault::no_agent, "later");
  CHECK_FALSE(bench.trial.next());
  REQUIRE(bench.trial.finding());
  CHECK(bench.trial.finding()->fault == TrialFault::no_answer);
  CHECK(bench.trial.finding()->said == "duet-execd was lost");
}

TEST_CASE("trial: each call gets the timeout that it would have in use", "[fencing][trial]") {
  Attributes parameters = good_map;
  parameters.insert({{"pcmk_monitor_timeout", "90"}, {"pcmk_reboot_timeout", "120"}});
  Bench bench{parameters};
  CHECK(bench.run().fault == TrialFault::none);
  CHECK(bench.timeouts == std::vector<Duration>{10s, 90s, 60s, 120s, 120s});
  CHECK(trial_limit(cluster(), {"vmfence", "fence_xvm", parameters, {}, {}}) == 400s);
}

TEST_CASE("trial: a fabric device works although no node is unfenced yet", "[fencing][trial]") {
  Bench bench{good_map};
  bench.metadata = "<action name='on' on_target='1' automatic='1'/><action name='off'/><action name='status'/>";
  bench.answers["monitor"] = {1, "Cannot open file"};
  bench.answers["status Node1"] = {2, ""};
  const int code = GENERATE(1, 2);
  bench.answers["status Node4"] = {code, ""};
  CHECK(bench.run().fault == (code == 2 ? TrialFault::none : TrialFault::no_power_state));
}
