// SPDX-License-Identifier: Apache-2.0
// What a new duetd knows of a lost peer, and when it must not believe its predecessor.
#include <algorithm>

#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

struct Successors : Serving {
  Successors() { advance(3s); }
  std::optional<Handover> handover(NodeId id) { return node(id).core->handover(); }
  void reload(NodeId id, Duration gap = 0s) {
    const auto left = handover(id);
    now = now + gap;
    replace(id, left);
    alone(id);
  }
  bool restarts_haproxy(NodeId id) {
    node(id).running["haproxy"] = false;
    step(id, ExecReplied{ResourceHint{"haproxy", "unit failed"}});
    advance(8s);
    return node(id).running["haproxy"];
  }
  std::int64_t seconds_to_power_off(NodeId id, Instant since) {
    const auto off = [](const std::string& call) { return call.starts_with("off "); };
    while (std::ranges::none_of(node(id).fence_calls, off) && now < since + 200s) advance(100ms);
    return (now - since) / 1s;
  }
};

}  // namespace

TEST_CASE_METHOD(Successors, "succession: restarts in place go on beside a lost peer", "[node][S1]") {
  fence_works = false;
  SECTION("the predecessor saw the loss") {
    lose(other);
  }
  SECTION("the predecessor ended first") {
    node(other).up = false;
  }
  reload(active);
  reload(active, 30s);
  CHECK(restarts_haproxy(active));
}

TEST_CASE_METHOD(Successors, "succession: nothing starts that the peer may run", "[node][S1]") {
  fence_works = false;
  NodeId survivor = active;
  SECTION("it ran there") {
    lose(active);
    reload(survivor = other);
  }
  SECTION("its stop here had been ordered") {
    node(active).hanging.insert("haproxy stop");
    REQUIRE_FALSE(act(active, MoveResource{"hagroup", other}).error);
    advance(1s);
    REQUIRE(node(active).last_hanging);
    node(active).hanging.clear();
    node(other).up = false;
    reload(active);
  }
  SECTION("a version without handovers has run in between") {
    const auto outdated = handover(active);
    lose(active, LeaveReason::process_down);
    restart(active);
    meet();
    lose(other);
    replace(active, outdated);
    alone(active);
  }
  SECTION("the node was stopped") {
    lose(other);
    step(active, StopWanted{});
    advance(1s);
    reload(active);
  }
  SECTION("the node was long without duetd") {
    lose(other);
    reload(active, 61s);
  }
  CHECK_FALSE(restarts_haproxy(survivor));
}

TEST_CASE_METHOD(Successors, "succession: what is in maintenance is not handed over", "[node][S11]") {
  CHECK(handover(active).value().not_on_peer.size() == 2);
  REQUIRE_FALSE(edit(n1, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}}).error);
  CHECK(handover(active).value().not_on_peer.empty());
}

TEST_CASE_METHOD(Successors, "succession: slots count from the loss, and a missed one stays missed", "[node][S5]") {
  const Instant lost = now;
  lose(active);
  const bool misses = GENERATE(false, true);
  reload(other, misses ? 7s : 4s);
  CHECK(seconds_to_power_off(other, lost) == (!misses ? 5 + 1 : other == n1 ? 20 : 15));  // alone() takes 2 s
  advance(2s);
  CHECK(node(other).running["haproxy"]);
  CHECK_FALSE(edit(other, timeout_edit("45s")).error);
}

TEST_CASE_METHOD(Successors, "succession: a loss that no duetd has seen gets a late slot", "[node][S5]") {
  const Duration gap = GENERATE(1s, 3s);
  const Instant began = now + gap + (gap == 1s ? 0s : 20s);
  node(other).up = false;
  reload(active, gap);
  CHECK(seconds_to_power_off(active, began) == (active == n1 ? 20 : 15));
}

}  // namespace duet::test
