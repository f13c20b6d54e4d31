// SPDX-License-Identifier: Apache-2.0
// Slot 0 belongs to the node that has the turn from the preferred survivor's host (S5).
#include <algorithm>

#include "core/xvm/challenge.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test::host_turns {

using xvm::Answer;

/// n1 serves. Each host answers about turns with `own` and `peer`, or as fence_virtd does.
struct TwoHosts : Pair {
  explicit TwoHosts(bool with_turns = true) : knows_turns{with_turns} {
    device_answers = [this](NodeId by, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
      if (call.action == "metadata")
        return {{0, "<parameter name='turn'/><action name='off'/><action name='status'/>"}};
      if (!call.parameters.contains("turn")) return std::nullopt;
      const std::string& question = call.parameters.at("turn");
      asked[by].push_back(question);
      const Answer answer = question == "own:5" ? own : question == "peer:5" ? peer : Answer::turn_given;
      return {{knows_turns ? std::to_underlying(answer) : 0, ""}};
    };
    meet();
    tutorial();
    advance(15s);
  }
  /// The time from the loss of `lost` until its peer powers it off.
  Duration fences(NodeId lost) {
    const Instant began = now;
    lose(lost);
    while (!powered_off.contains(lost) && now < began + 60s) advance(100ms);
    return now - began;
  }
  /// The nodes hear nothing of each other until corosync notices.
  void falls_silent(Duration token = 3500ms) {
    ring_stalls = wire_cut = true;
    advance(token);
    ring_stalls = wire_cut = false;
  }
  TurnState state_of(NodeId id) { return node(id).core->view(now, {}).own_turn; }

  bool knows_turns;
  Answer own = Answer::turn_given;
  Answer peer = Answer::turn_given;
  std::map<NodeId, std::vector<std::string>> asked;
};

TEST_CASE("host turn: the other node fences at once, unless the preferred survivor has the turn", "[node][S5][L1]") {
  TwoHosts pair;
  CHECK(pair.node(n4).core->view(pair.now, {}).peer_turn == TurnState::promised);
  pair.peer = GENERATE(Answer::turn_given, Answer::turn_taken, Answer::turn_withheld, Answer::failure);
  pair.falls_silent();
  CHECK(std::ranges::count(pair.asked[n1], "own:5") >= 3);
  CHECK(pair.fences(n1) == (pair.peer == Answer::turn_given ? 0s : 5s));
  CHECK(std::ranges::count(pair.asked[n4], "peer:5") == 1);
  CHECK(std::ranges::count(pair.asked[n4], "own:5") == 0);
}

TEST_CASE("host turn: without a turn the preferred survivor waits for a slot of its id", "[node][S5][TN5]") {
  TwoHosts pair;
  pair.own = GENERATE(Answer::turn_given, Answer::turn_taken, Answer::failure);
  pair.falls_silent();
  CHECK(pair.fences(n4) == (pair.own == Answer::turn_given ? 0s : 10s));
}

TEST_CASE("host turn: a turn that comes late counts only within the window of slot 0", "[node][S5]") {
  TwoHosts pair;
  pair.own = Answer::failure;
  pair.falls_silent();
  pair.lose(n4);
  const Duration late = GENERATE(as<Duration>{}, 1s, 2100ms);
  pair.advance(late);
  pair.own = Answer::turn_given;
  pair.advance(600ms);
  CHECK(pair.powered_off.contains(n4) == (late < 2s));
}

TEST_CASE("host turn: after a short token the preferred survivor has a head start", "[node][S5][TN11]") {
  TwoHosts pair;
  pair.falls_silent(1s);
  CHECK(pair.fences(n1) == 800ms);
}

TEST_CASE("host turn: with a host that knows none, the slots apply and the question becomes rare", "[node][S5][TN10]") {
  TwoHosts pair{false};
  pair.advance(20min, 1s);
  CHECK(pair.state_of(n1) == TurnState::host_lacks_turns);
  CHECK(pair.asked[n1].size() <= 10);
  const NodeId lost = GENERATE(n1, n4);
  pair.falls_silent();
  CHECK(pair.fences(lost) == (lost == n1 ? 5s : 0s));
  CHECK_FALSE(std::ranges::contains(pair.asked[n4], "peer:5"));
}

TEST_CASE("host turn: priority-fencing-delay restores the slots", "[node][S5]") {
  TwoHosts pair;
  REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"priority-fencing-delay", "5s"}}}}).error);
  pair.advance(3s);
  CHECK(pair.state_of(n1) == TurnState::delay_is_set);
  pair.own = Answer::failure;
  const NodeId lost = GENERATE(n1, n4);
  pair.falls_silent();
  CHECK(pair.fences(lost) == (lost == n1 ? 5s : 0s));
}

TEST_CASE("host turn: a node is bound until its peer has the withdrawal", "[node][S5][TN9]") {
  TwoHosts pair;
  pair.knows_turns = false;
  const bool arrives = GENERATE(true, false);
  const std::size_t before = pair.asked[n1].size();
  pair.spy = [&](const StreamMessage&) { pair.wire_cut = !arrives && pair.asked[n1].size() > before; };
  while (pair.state_of(n1) == TurnState::promised) pair.advance(100ms);
  pair.spy = [](const StreamMessage&) {};
  if (arrives) pair.advance(3s);
  pair.falls_silent();
  CHECK(pair.fences(n4) == (arrives ? 0s : 10s));
}

TEST_CASE("host turn: a pause ends a turn", "[node][S5][TN7]") {
  TwoHosts pair;
  pair.falls_silent();
  pair.own = Answer::failure;
  pair.now = pair.now + 1200ms;
  CHECK(pair.fences(n4) >= 10s);
}

TEST_CASE("host turn: the next duetd keeps the promise", "[node][S5][TN8]") {
  TwoHosts pair;
  pair.own = Answer::failure;
  pair.falls_silent();
  pair.lose(n4);
  pair.replace(n1, pair.node(n1).core->handover());
  pair.alone(n1);
  pair.advance(5s);
  CHECK(pair.powered_off.empty());
  pair.advance(20s);
  CHECK(pair.powered_off.contains(n4));
}

}  // namespace duet::test::host_turns
