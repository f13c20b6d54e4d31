// SPDX-License-Identifier: Apache-2.0
// The node that is not the preferred survivor shortens its wait only with proof that one host arbitrates (S5).
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

struct OneHost : Serving {
  OneHost() { change({UpdateResource{"vmfence", {{"notice", "yes"}}, {}, {}}}); }
  void change(std::vector<ConfigEdit> edits) {
    const auto reply = edit(n1, std::move(edits));
    REQUIRE_FALSE(reply.error);
    advance(3s);
  }
  void split() {
    lose(active);
    lost_at = now;
  }
  void tell(const std::string& domain, std::uint64_t sender = 1, std::uint32_t lane = 0) {
    step(other, HostNoticed{{.domain = domain, .sender = sender, .running_in_lane = lane}});
    run();
  }
  void tell_both() {
    tell("vm1");
    tell("VM4");
  }
  Duration waits() {
    while (!powered_off.contains(active) && now < lost_at + 60s) advance(100ms);
    return now - lost_at;
  }
  Instant lost_at;
};

}  // namespace

TEST_CASE("common host: with notices of both machines from one host, the wait is 0.8 s", "[node][S5][L1]") {
  OneHost pair;
  pair.split();
  for (const char* call : {"status vm1", "status vm4"}) {
    CHECK(std::ranges::count(pair.node(pair.other).fence_calls, call) == 1);
  }
  pair.tell_both();
  CHECK(pair.waits() == 800ms);
}

TEST_CASE("common host: anything less keeps the whole delay", "[node][S5][PM17]") {
  OneHost pair;
  pair.tell_both();  // before the loss: a machine may have been migrated since
  pair.split();
  pair.tell("vm1");
  SECTION("one notice is lost") {}
  SECTION("one is about a stranger") {
    pair.tell("vm9");
  }
  SECTION("two hosts") {
    pair.tell("vm4", 2);
  }
  SECTION("two locks of one host") {
    pair.tell("vm4", 1, 7);
  }
  SECTION("a second host runs a machine of the same name") {
    pair.tell("vm1", 2);
    pair.tell("vm4");
  }
  CHECK(pair.waits() == 5s);
}

TEST_CASE("common host: there is no wait for a peer that the same host sees cut off", "[node][S5][HM11]") {
  const bool about_peer = GENERATE(true, false);
  const std::uint64_t sender = GENERATE(1U, 2U);
  OneHost pair;
  pair.split();
  const bool first_is_cut_off = about_peer == (pair.active == n1);
  pair.tell(first_is_cut_off ? "vm4" : "vm1");
  pair.step(pair.other,
            HostNoticed{
                {.domain = first_is_cut_off ? "vm1" : "vm4", .sender = sender, .running_in_lane = 0, .cut_off = true}});
  pair.run();
  CHECK(pair.waits() == (sender == 2 ? 5000ms : about_peer ? 0ms : 800ms));
}

TEST_CASE("common host: a proof that is late ends the wait at once", "[node][S5]") {
  OneHost pair;
  pair.split();
  pair.advance(2s);
  pair.tell_both();
  CHECK(pair.waits() == 2s);
}

TEST_CASE("common host: a second way to fence, or a configured delay, keeps the whole delay", "[node][S5][PM18]") {
  OneHost pair;
  SECTION("a second device") {
    FenceDevice second = *pair.node(n1).core->committed().config.device("vmfence");
    second.id = "second";
    second.parameters.erase("notice");
    pair.change({CreateDevice{second}});
  }
  SECTION("priority-fencing-delay") {
    pair.change({SetAttributes{AttributeScope::properties, {{"priority-fencing-delay", "5s"}}}});
  }
  pair.split();
  pair.tell_both();
  CHECK(pair.waits() == 5s);
}

TEST_CASE("common host: nothing starts during a hold, and a node that resumes keeps what it runs", "[node][S1]") {
  Pair pair;
  pair.device_answers = [](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (call.action == "metadata")
      return {{0, "<parameter name='report_hold'/><action name='off'/><action name='status'/>"}};
    if (call.parameters.contains("report_hold")) return {{4, ""}};
    return std::nullopt;
  };
  pair.meet();
  pair.tutorial();
  pair.advance(3s);
  const NodeId paused = GENERATE(n1, n4);
  const NodeId waiting = paused == n1 ? n4 : n1;
  for (const NodeId id : {n1, n4}) pair.node(id).operations.clear();
  pair.lose(paused);
  pair.advance(15s);
  CHECK_THAT(pair.node(waiting).core->view(pair.now, {}).fencing.at(0).step, Catch::Contains("holds the power-off"));
  pair.node(paused).up = true;
  pair.lose(waiting);  // as corosync tells the node that has resumed
  pair.node(waiting).up = true;
  pair.separate();
  pair.meet();
  pair.device_answers = [](NodeId, const RunFenceAgent&) { return std::nullopt; };
  pair.advance(60s);
  CHECK(pair.powered_off.empty());
  for (const NodeId id : {n1, n4}) {
    CHECK(pair.state(id).nodes.at(paused).membership == Membership::joined);
    CHECK(pair.state(id).fencing.empty());
    for (const std::string& done : pair.node(id).operations)
      CHECK_THAT(done, !Catch::StartsWith("start") && !Catch::StartsWith("stop"));
  }
}
