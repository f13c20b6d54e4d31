// SPDX-License-Identifier: Apache-2.0
// The question before a confirmation: duetd asks the devices itself, and answers in bounded time.
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

using DeviceAnswer = std::optional<std::pair<int, std::string>>;

void add_device_for_n4(Pair& pair, const std::string& agent, Attributes parameters = {}) {
  parameters["pcmk_host_map"] = "server4:vm4";
  REQUIRE_FALSE(pair.edit(n1, {CreateDevice{{"second", agent, parameters, {}, {}}}}).error);
}

}  // namespace

TEST_CASE("power inquiry: a device that says 'on' refuses, also beside a lost peer", "[node][inquiry]") {
  Serving pair;
  pair.fence_works = false;
  pair.device_answers = [](NodeId, const RunFenceAgent& call) {
    return call.action == "status" ? DeviceAnswer{{0, ""}} : std::nullopt;
  };
  pair.lose(n4);
  pair.advance(1s);
  pair.spy = [](const StreamMessage& message) { CHECK_FALSE(std::holds_alternative<Propose>(message.body)); };
  const AdminReply reply = pair.act(n1, AskPowerState{n4});
  REQUIRE(reply.error);
  CHECK(reply.error->code == Errc::dangerous);
  CHECK_THAT(reply.error->what, Catch::StartsWith("server4 is not off: ") && Catch::EndsWith("vm4 is running"));
}

TEST_CASE("power inquiry: one 'on' outweighs an 'off', and a failure is only noted", "[node][inquiry]") {
  Serving pair;
  add_device_for_n4(pair, "fence_pdu");
  int second = 0;
  pair.device_answers = [&](NodeId, const RunFenceAgent& call) {
    return DeviceAnswer{{call.agent == "fence_pdu" ? second : 2, ""}};
  };
  CHECK(pair.act(n1, AskPowerState{n4}).error);
  second = 1;
  const AdminReply failed = pair.act(n1, AskPowerState{n4});
  CHECK_FALSE(failed.error);
  REQUIRE(failed.notes.size() == 1);
  CHECK_THAT(failed.notes.front(), Catch::StartsWith("second gave no power state of vm4"));
  second = 2;
  const AdminReply off = pair.act(n1, AskPowerState{n4});
  CHECK_FALSE(off.error);
  CHECK(off.notes.empty());
}

TEST_CASE("power inquiry: a device is asked as fencing would ask it", "[node][inquiry]") {
  Serving pair;
  add_device_for_n4(pair, "fence_pdu", {{"pcmk_status_action", "state"}, {"pcmk_host_argument", "outlet"}});
  std::vector<RunFenceAgent> asked;
  pair.device_answers = [&](NodeId, const RunFenceAgent& call) {
    if (call.agent == "fence_pdu") asked.push_back(call);
    return DeviceAnswer{{2, ""}};
  };
  CHECK_FALSE(pair.act(n1, AskPowerState{n4}).error);
  REQUIRE(asked.size() == 1);
  CHECK(asked.front().action == "state");
  CHECK(asked.front().parameters.at("outlet") == "vm4");
}

TEST_CASE("power inquiry: devices that hang share one limit", "[node][inquiry][L8]") {
  Serving pair;
  add_device_for_n4(pair, "fence_pdu");
  pair.fence_is_slow = true;
  AdminRequest request;
  request.body = ClusterAction{AskPowerState{n4}};
  const auto client = pair.ask(n1, request);
  pair.advance(AskPowerState::limit - 1s);
  CHECK_FALSE(pair.node(n1).answers.contains(client));
  pair.advance(2s);
  REQUIRE(pair.node(n1).answers.contains(client));
  CHECK_FALSE(pair.node(n1).answers.at(client).error);
  CHECK(pair.node(n1).answers.at(client).notes.size() == 2);
}
