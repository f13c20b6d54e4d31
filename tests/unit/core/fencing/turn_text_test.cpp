// SPDX-License-Identifier: Apache-2.0
// What doctor and `duet why` say about the turn from the host.
#include "core/fencing/turn_text.hpp"

#include "tests/catch.hpp"

namespace duet::turn_texts {

TEST_CASE("turn text: each member has the turn, or a reason", "[fencing]") {
  const NodeId own{1};
  const NodeId peer{2};
  ClusterView view;
  view.self = own;
  view.effective.nodes = {{own, "server1", {}}, {peer, "server4", {}}};
  for (const NodeId id : {own, peer}) view.state.nodes[id].membership = Membership::joined;
  CHECK(turn_text(view, own).empty());  // a duetd of 0.6.0 has made the view

  view.own_turn = TurnState::promised;
  view.peer_turn = TurnState::host_lacks_turns;
  CHECK_THAT(turn_text(view, own), Catch::Contains("if server1 hangs or is cut off, it is fenced without a delay"));
  CHECK_THAT(turn_text(view, peer), Catch::Contains("server4 gives no turn") && Catch::Contains("fence_virtd"));

  view.effective.properties = {{"priority-fencing-delay", "0"}};
  CHECK_THAT(turn_text(view, peer), Catch::Contains("a split can power both nodes off"));
  for (const Attributes& no_fencing :
       {Attributes{{"maintenance-mode", "true"}}, Attributes{{"stonith-enabled", "false"}}}) {
    view.effective.properties = no_fencing;
    CHECK(turn_text(view, own).empty());
  }
  view.effective.properties.clear();

  view.own_turn = TurnState::older_peer;
  view.peer_turn = TurnState::unknown;
  CHECK_THAT(turn_text(view, peer), Catch::Contains("before 0.7.0"));
  view.state.nodes[peer].membership = Membership::absent;
  CHECK(turn_text(view, peer).empty());
}

}  // namespace duet::turn_texts
