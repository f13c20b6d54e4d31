// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/resources/orders.hpp"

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

TEST_CASE("orders: a start that the loss of quorum has overtaken is rejected, if no peer gets it", "[node][S6]") {
  Rig rig;
  rig.prove_fresh();
  rig.resources.orders.poll();
  const StreamMessage message = rig.commands<Multicast>().at(0).message;
  const bool quorate = GENERATE(false, true);
  const bool alone = GENERATE(false, true);
  if (alone) rig.services.view.set_group({n1}, rig.now());
  rig.services.view.set_quorum({quorate, false, {n1}, 0}, rig.now());
  CHECK(rig.resources.orders.apply(rig.writer, message, std::get<Order>(message.body)) == (quorate || !alone));
}

TEST_CASE("orders: a start that the removal of its clone has overtaken is rejected", "[node]") {
  Rig rig;
  const ConfigEntry without_clone = rig.services.config.entry();
  rig.commit([](ClusterConfig& edited) { edited.clones.push_back({"R-clone", "R", {}}); });
  rig.prove_fresh();
  rig.resources.orders.poll();
  const StreamMessage message = rig.commands<Multicast>().at(0).message;
  rig.writer.prepare({without_clone, n4, 1, {}});
  CHECK_FALSE(rig.resources.orders.apply(rig.writer, message, std::get<Order>(message.body)));
}

}  // namespace duet::test
