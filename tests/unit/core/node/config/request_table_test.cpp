// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/config/request_table.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("request table: a request is proposed again in a new epoch, unless it was accepted", "[node]") {
  Rig rig;
  node::RequestTable& requests = rig.config.requests;
  const auto proposals_in_new_epoch = [&] {
    rig.services.channel.next_epoch(rig.writer);
    requests.poll();
    requests.poll();
    return rig.sent<Propose>();
  };
  requests.add(7, another_change());
  CHECK(proposals_in_new_epoch().size() == 1);
  requests.accept(proposals_in_new_epoch().at(0).request);
  CHECK(proposals_in_new_epoch().empty());
  rig.pass(node::answer_within);
  requests.poll();
  CHECK(rig.commands<Answer>().at(0).reply.error.value().code == Errc::unknown_result);
}

}  // namespace duet::test
