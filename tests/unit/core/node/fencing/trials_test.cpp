// SPDX-License-Identifier: Apache-2.0
// Trials of fence devices: both nodes ask, nobody is changed, and the administrator is answered in bounded time.
#include "core/fencing/trial.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

TryDevice candidate() {
  return {{"new", "fence_xvm", {{"pcmk_host_map", "server1:vm1;server4:vm4"}}, {}, {}}};
}

AdminRequest trial_request() {
  AdminRequest request;
  request.body = ClusterAction{candidate()};
  return request;
}

TrialFault fault_of(const AdminReply& reply, NodeId node) {
  for (const TrialFinding& finding : reply.trial) {
    if (finding.node == node) return finding.fault;
  }
  FAIL("no finding of that node");
  return {};
}

}  // namespace

TEST_CASE("trials: both nodes ask for each power state, and nothing is changed", "[node][trial]") {
  Serving pair;
  pair.node(n1).fence_calls.clear();
  pair.node(n4).fence_calls.clear();
  const auto position = pair.node(n1).core->committed().position;
  const AdminReply reply = pair.act(n1, candidate());
  CHECK_FALSE(reply.error);
  CHECK(fault_of(reply, n1) == TrialFault::none);
  CHECK(fault_of(reply, n4) == TrialFault::none);
  const std::vector<std::string> asked{"status vm1", "status vm4"};
  CHECK(pair.node(n1).fence_calls == asked);
  CHECK(pair.node(n4).fence_calls == asked);
  CHECK(pair.node(n1).core->committed().position == position);
  CHECK(pair.node(n1).core->state_digest() == pair.node(n4).core->state_digest());
}

TEST_CASE("trials: what the other node finds comes back", "[node][trial]") {
  Serving pair;
  pair.device_answers = [](NodeId node, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (node == n4 && call.action == "monitor") return std::pair{1, std::string{"no route to host"}};
    return std::nullopt;
  };
  const AdminReply reply = pair.act(n1, candidate());
  CHECK(fault_of(reply, n1) == TrialFault::none);
  CHECK(fault_of(reply, n4) == TrialFault::no_answer);
}

TEST_CASE("trials: a node alone tries alone and says so, as fencing must be repairable then", "[node][trial][S3b]") {
  Serving pair;
  pair.fence_works = false;
  pair.lose(pair.active);
  pair.advance(1s);
  pair.fence_works = true;
  const AdminReply reply = pair.act(pair.other, candidate());
  CHECK(fault_of(reply, pair.other) != TrialFault::not_tried);
  CHECK(fault_of(reply, pair.active) == TrialFault::not_tried);
}

TEST_CASE("trials: an agent that hangs, a node that goes: the administrator is answered all the same",
          "[node][trial][L8]") {
  Serving pair;
  pair.fence_is_slow = true;
  const auto client = pair.ask(n1, trial_request());
  CHECK_FALSE(pair.node(n1).answers.contains(client));
  SECTION("a slow device has the time that is configured") {
    for (int plug = 0; plug < 2; ++plug) {
      pair.advance(50s);
      pair.answer_fencing();
    }
    REQUIRE(pair.node(n1).answers.contains(client));
    CHECK(fault_of(pair.node(n1).answers.at(client), n1) == TrialFault::none);
    CHECK(fault_of(pair.node(n1).answers.at(client), n4) == TrialFault::none);
  }
  SECTION("in time") {
    pair.advance(trial_limit(pair.node(n1).core->committed().config, candidate().device) + 4s);
    REQUIRE(pair.node(n1).answers.contains(client));
    CHECK(fault_of(pair.node(n1).answers.at(client), n1) == TrialFault::no_answer);
    CHECK(fault_of(pair.node(n1).answers.at(client), n4) == TrialFault::no_answer);
  }
  SECTION("the other node is lost, and its fencing goes first") {
    pair.lose(n4);
    pair.advance(200ms);
    REQUIRE(pair.node(n1).answers.contains(client));
    CHECK(fault_of(pair.node(n1).answers.at(client), n1) == TrialFault::not_tried);
    CHECK(fault_of(pair.node(n1).answers.at(client), n4) == TrialFault::not_tried);
  }
}

TEST_CASE("trials: a flood of them from the other node is bounded", "[node][trial]") {
  Serving pair;
  pair.fence_is_slow = true;
  std::vector<std::uint64_t> clients;
  for (int i = 0; i < 10; ++i) clients.push_back(pair.ask(n4, trial_request()));
  CHECK(pair.node(n1).fence_calls.size() <= 4);
  pair.advance(trial_limit(pair.node(n1).core->committed().config, candidate().device) + 4s);
  for (const auto client : clients) CHECK(pair.node(n4).answers.contains(client));
}

TEST_CASE("trials: a new duet-execd is asked again what the old one took with it", "[node][trial]") {
  Serving pair;
  pair.fence_is_slow = true;
  const auto client = pair.ask(n1, trial_request());
  PairNode& node = pair.node(n1);
  pair.fence_is_slow = false;
  pair.answer_fencing();
  pair.step(n1, ExecLost{});
  pair.step(n1, ExecConnected{ExecWelcome{1, BootId{node.boot}, node.starts, {}}});
  pair.run();
  REQUIRE(node.answers.contains(client));
  CHECK(fault_of(node.answers.at(client), n1) == TrialFault::none);
}

TEST_CASE("trials: a swapped map is known by the UUID of the machine", "[node][trial][E16]") {
  Serving pair;
  const std::string uuid = "8c1f0000-1111-2222-3333-444455550004";
  PairNode& node = pair.node(n4);
  ExecWelcome welcome{1, BootId{node.boot}, node.starts, {}};
  welcome.machine_uuid = uuid;
  pair.step(n4, ExecLost{});
  pair.step(n4, ExecConnected{welcome});
  pair.device_answers = [&](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (call.action == "metadata") {
      return std::pair{0, std::string{"<action name=\"off\"/><action name=\"status\"/><action name=\"list\"/>"}};
    }
    if (call.action == "list") return std::pair{0, "vm4 " + uuid + " on\n"};
    return std::nullopt;
  };
  TryDevice swapped = candidate();
  swapped.device.parameters["pcmk_host_map"] = "server1:vm4;server4:vm1";
  const AdminReply reply = pair.act(n1, swapped);
  CHECK(fault_of(reply, n1) == TrialFault::none);
  CHECK(fault_of(reply, n4) == TrialFault::other_machine);
}

TEST_CASE("trials: the other node reports although its duet-execd is away", "[node][trial][L8]") {
  Serving pair;
  pair.step(n4, ExecLost{});
  const auto client = pair.ask(n1, trial_request());
  REQUIRE(pair.node(n1).answers.contains(client));
  CHECK(fault_of(pair.node(n1).answers[client], n4) == TrialFault::not_tried);
}

TEST_CASE("trials: a test of the configured device renews its health, and no other test does", "[node][trial]") {
  const bool as_configured = GENERATE(true, false);
  Serving pair;
  pair.advance(1s);
  FenceDevice device = *pair.node(n1).core->committed().config.device("vmfence");
  if (!as_configured) device.parameters["port"] = "1230";
  bool host_answers = false;
  pair.device_answers = [&](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (call.action == "monitor" && !host_answers) return std::pair{1, std::string{"no host answered"}};
    return std::nullopt;
  };
  const auto failing = [&] {
    int count = 0;
    for (const DeviceHealth& one : pair.node(n1).core->view(pair.now, {}).devices) count += one.healthy ? 0 : 1;
    return count;
  };
  REQUIRE(failing() == 0);
  CHECK(fault_of(pair.act(n1, TryDevice{device}), n4) == TrialFault::no_answer);
  pair.advance(200ms);
  CHECK(failing() == (as_configured ? 2 : 0));
  pair.advance(16s);  // the next check is now more than ten seconds away
  host_answers = true;
  CHECK(fault_of(pair.act(n1, TryDevice{device}), n4) == TrialFault::none);
  pair.advance(200ms);
  CHECK(failing() == 0);
}
