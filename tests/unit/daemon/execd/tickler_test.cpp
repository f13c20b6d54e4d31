// SPDX-License-Identifier: Apache-2.0
// Packets leave only from an address that a start has just added.
#include "daemon/execd/watches/tickler.hpp"

#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::execd {

TEST_CASE("tickler: sends only between a successful start and the stop", "[execd][tickle]") {
  const test::TemporaryDirectory directory;
  const auto loop = Loop::create().value();
  int rounds = 0;
  Settings settings;
  settings.run_directory = directory.path();
  Tickler tickler{*loop, settings, [&](Loop&, const ClientList&) { ++rounds; }};
  const auto rounds_after = [&](Duration time) {
    Timer end{*loop, [&] { loop->stop(); }};
    end.arm_in(time);
    loop->run();
    return std::exchange(rounds, 0);
  };
  RunAgent order;
  order.resource = "VIP";
  order.agent = {"ocf", "heartbeat", "IPaddr2"};
  order.action = Action::start;
  order.parameters = {{"ip", "10.1.1.1"}};
  const ClientList clients{"\x0a\x01\x01\x01", "12345678"};
  tickler.operation_began(order);
  CHECK_FALSE(tickler.take(clients));
  order.meta = {{"tickle-clients", "true"}};
  tickler.configure({{"VIP", order.agent, order.parameters, order.meta}, {"other", order.agent, {{"ip", "10.1.1.2"}}}});
  CHECK(read_file(directory.file(tickled_addresses_file)) == "10.1.1.1\n");
  CHECK_FALSE(tickler.take(clients));

  tickler.operation_began(order);
  CHECK_FALSE(tickler.take({"\x0a\x01\x01\x02", "12345678"}));
  CHECK(tickler.take(clients));
  CHECK(rounds_after(200ms) == 0);
  OpOutcome outcome;
  outcome.exit_code = GENERATE(0, 1);
  tickler.operation_ended(order, outcome);
  CHECK((rounds_after(300ms) > 0) == (outcome.exit_code == 0));
  order.action = Action::stop;
  tickler.operation_began(order);
  CHECK(rounds_after(600ms) == 0);
  CHECK_FALSE(tickler.take(clients));
}

}  // namespace duet::execd
