// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/orders.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("orders: a start is ordered by a fresh node, once, and not into a leave", "[node]") {
  Rig rig;
  const auto orders = [&] {
    rig.resources.orders.poll();
    return rig.commands<Multicast>();
  };
  CHECK(orders().empty());
  rig.prove_fresh();
  const StreamMessage message = orders().at(0).message;
  const auto& order = std::get<Order>(message.body);
  CHECK(orders().empty());
  const bool leaving = GENERATE(false, true);
  rig.state.nodes[order.node].leaving = leaving;
  CHECK(rig.resources.orders.apply(rig.writer, message, order) == !leaving);
  CHECK(rig.on(order.node).may_run.has_value() == !leaving);
}

}  // namespace duet::test
