// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/services/group_channel.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("group channel: in solo, unsent messages are discarded once and new ones stay local", "[node]") {
  Rig rig;
  node::GroupChannel& channel = rig.services.channel;
  CHECK(channel.send(LeaveWanted{}));
  CHECK(rig.sent<LeaveWanted>().size() == 1);
  channel.begin_solo();
  channel.begin_solo();
  CHECK(rig.commands<DiscardUnsent>().size() == 1);
  rig.services.view.closed();
  CHECK(channel.send(LeaveWanted{}));
  CHECK(rig.sent<LeaveWanted>().empty());
  CHECK(channel.take_local().size() == 1);
  channel.enter(node::StreamPhase::agreed);
  CHECK_FALSE(channel.send(LeaveWanted{}));
}

}  // namespace duet::test
