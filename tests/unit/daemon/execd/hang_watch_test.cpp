// SPDX-License-Identifier: Apache-2.0
// Which sequences of accept queues are a hang. tests/e2e/failover/test_hangs.py has the real servers.
#include "daemon/execd/watches/hang_watch.hpp"

#include "tests/catch.hpp"

namespace duet::execd {

namespace {

bool hangs_after(const std::vector<AcceptQueue>& looks, bool is_at_limit = false) {
  HangTally tally;
  for (const AcceptQueue& look : looks)
    tally.take(look, [=](bool has_accepted) { return has_accepted || is_at_limit ? Stall::none : Stall::still; });
  return tally.hangs();
}

}  // namespace

TEST_CASE("hang: one client that keeps waiting, unless the server is at its limit", "[execd]") {
  const AcceptQueue one{1, 1, {7}};
  CHECK_FALSE(hangs_after({one, one, one}));
  CHECK(hangs_after({one, one, one, one}));
  CHECK_FALSE(hangs_after({one, one, one, one}, true));
  CHECK_FALSE(hangs_after({one, one, one, one, {1, 1, {8}}}));
}

TEST_CASE("hang: clients that reset their connections, or arrive during a look", "[execd]") {
  CHECK(hangs_after({{1, 1, {1}}, {2, 2, {2}}, {2, 2, {}}, {3, 3, {3}}}));
  CHECK(hangs_after({{1, 2, {1}}, {2, 3, {1, 2, 3}}, {3, 4, {1, 2, 3}}, {4, 4, {1, 2, 3, 4}}}));
}

TEST_CASE("hang: the queue of a busy server may stay full, or grow", "[execd]") {
  CHECK_FALSE(hangs_after({{2, 2, {1, 2}}, {2, 2, {2, 3}}, {2, 2, {3, 4}}, {2, 2, {5, 6}}}));
  CHECK_FALSE(hangs_after({{1, 1, {1}}, {2, 2, {2, 3}}, {3, 3, {3, 4, 5}}, {4, 4, {4, 5, 6, 7}}}));
}

TEST_CASE("hang: a restart is due 10 s after the report, and after the last sign of work", "[execd]") {
  HangTally tally;
  const auto look = [&](Stall stall) { tally.take({1, 1, {7}}, [=](bool) { return stall; }); };
  const auto looks_until_overdue = [&] {
    int looks = 0;
    for (; !tally.is_overdue() && looks < 100; ++looks) look(Stall::still);
    return looks;
  };
  while (!tally.hangs()) look(Stall::still);
  CHECK(looks_until_overdue() == 5);
  for (int i = 0; i < 100; ++i) look(Stall::busy);
  CHECK(tally.hangs());
  CHECK(looks_until_overdue() == 6);
}

}  // namespace duet::execd
