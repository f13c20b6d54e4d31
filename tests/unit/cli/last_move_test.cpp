// SPDX-License-Identifier: Apache-2.0
// duet why --last-move: the record of the move, and a plain word if there is none.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("why --last-move: tells the newest record, if that explains where the service is", "[cli][why]") {
  using Catch::Contains;
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto learn = [&](const MoveRecord& move) {
    daemon.events.items.push_back(
        {.number = daemon.events.items.size() + 1, .facts = EventFacts{.action = EventAction::move, .move = move}});
  };
  CHECK(duet(daemon, "why --last-move hagroup").code == 1);
  CHECK(duet(daemon, "why --last-move nothing").code == 105);
  CHECK(duet(daemon, "why --last-move").code == 64);
  // A node that was off gets the newer record first, and the nodes' clocks differ.
  learn({2, "hagroup", server1, "server4", "server1", {MoveCause::reboot, "server4 is leaving\n"}, 1000, 250});
  learn({1, "hagroup", server4, "server1", "server4", {MoveCause::command, "standby"}, 2000, 100});
  const auto told = duet(daemon, "why --last-move haproxy");
  CHECK(told.code == 0);
  CHECK_THAT(told.out, Contains("from server4 to server1") && Contains("reboot: server4 is leaving\\n") &&
                           Contains("0.250s") && !Contains("standby"));
  run_on(daemon.view, "VIP", server4);
  const auto unknown = duet(daemon, "why --last-move hagroup");
  CHECK(unknown.code == 1);
  CHECK_THAT(unknown.out, Contains("No move is on record"));
}

}  // namespace duet::cli::test
