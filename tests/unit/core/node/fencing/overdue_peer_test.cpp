// SPDX-License-Identifier: Apache-2.0
// An overdue heartbeat makes a node ask the fence device, within a budget, and only "off" makes it act (S4(g)).
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// No message arrives any more, and corosync has not reported anything yet.
struct SilentPeer : Serving {
  SilentPeer() {
    advance(2s);
    node(other).fence_calls.clear();
  }
  void lose_power() {
    powered_off.insert(active);
    node(active).up = false;
    node(active).running.clear();
    wire_cut = true;
  }
  [[nodiscard]] std::int64_t calls(const std::string& action) {
    return std::ranges::count_if(node(other).fence_calls, [&](const auto& call) { return call.starts_with(action); });
  }
};

}  // namespace

TEST_CASE("overdue peer: a machine that is off is taken over from before corosync has lost it", "[node][S4][L1]") {
  SilentPeer pair;
  pair.lose_power();
  pair.advance(1400ms);
  CHECK(pair.calls("off") == 1);
  CHECK(pair.runs_on("haproxy") == pair.other);
}

TEST_CASE("overdue peer: a healthy pair asks nothing", "[node]") {
  SilentPeer pair;
  pair.advance(30s);
  CHECK(pair.node(pair.other).fence_calls.empty());
}

TEST_CASE("overdue peer: an answer other than off changes nothing, and the device is not flooded", "[node][S4][PM15]") {
  SilentPeer pair;
  pair.fence_works = GENERATE(true, false);
  pair.wire_cut = true;
  pair.advance(3500ms);
  CHECK(pair.calls("status") == 3);
  pair.advance(20s);
  CHECK(pair.calls("status") == 5);
  CHECK(pair.calls("off") == 0);
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("overdue peer: an off that arrives after the peer has spoken again is ignored", "[node][S4]") {
  SilentPeer pair;
  pair.fence_is_slow = true;
  pair.wire_cut = true;
  pair.advance(1400ms);
  REQUIRE(pair.calls("status") == 1);
  pair.wire_cut = false;
  pair.advance(1500ms);
  pair.powered_off.insert(pair.active);  // as a device with a wrong host map would report
  pair.answer_fencing();
  pair.advance(1s);
  CHECK(pair.calls("off") == 0);
}

TEST_CASE("overdue peer: nothing is asked where the answer would lead to nothing", "[node]") {
  SilentPeer pair;
  const auto setting = GENERATE(std::pair{"power-state-check", "false"}, std::pair{"stonith-enabled", "false"},
                                std::pair{"maintenance-mode", "true"});
  REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{setting.first, setting.second}}}}).error);
  pair.lose_power();
  pair.advance(3s);
  CHECK(pair.node(pair.other).fence_calls.empty());
}

TEST_CASE("overdue peer: a fabric device is not asked, because it does not know the power state", "[node][S4][PM16]") {
  SilentPeer pair;
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"vmfence", {{"provides", "unfencing"}}, {}, {}}}).error);
  pair.advance(5s);
  pair.node(pair.other).fence_calls.clear();
  pair.lose_power();
  pair.advance(3s);
  CHECK(pair.node(pair.other).fence_calls.empty());
}
