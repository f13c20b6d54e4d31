// SPDX-License-Identifier: Apache-2.0
// Which records are kept, and which a node ignores.
#include "core/node/resources/outage_book.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

namespace {

struct BookRig : Rig {
  node::OutageBook book{services, base.heartbeat};
  OutageRecord interim{.cause = MoveReason::of(MoveCause::failure, {{CauseFact::Kind::mute, "R", "n4"}}),
                       .author = n4,
                       .service = "R",
                       .from = "n4",
                       .down_ms = 5000,
                       .sequence = 7};
  std::size_t kept() { return services.events.outages().size(); }
};

}  // namespace

TEST_CASE_METHOD(BookRig, "outage book: a final record replaces the interim one, in either order", "[node]") {
  OutageRecord last = interim;
  last.state = OutageRecord::State::served;
  last.sequence = 8;
  book.receive(GENERATE(false, true) ? std::vector{interim, last} : std::vector{last, interim});
  REQUIRE(kept() == 1);
  CHECK(services.events.outages().front()->sequence == 8);
  CHECK(book.unfinished("R") == nullptr);
}

TEST_CASE_METHOD(BookRig, "outage book: a record that 0.6.0 relays without its facts is no new one", "[node]") {
  book.receive({interim});
  interim.cause.facts.clear();
  book.receive({interim});
  CHECK(kept() == 1);
}

TEST_CASE_METHOD(BookRig, "outage book: an unknown end does not replace one that the node has forgotten", "[node]") {
  interim.author = n1;
  OutageRecord last = interim;
  last.state = OutageRecord::State::served;
  last.sequence = 8;
  book.receive({interim});
  interim.state = OutageRecord::State::unknown;
  book.await(interim);
  pass(2s);
  static_cast<void>(book.poll());
  book.receive({last});
  REQUIRE(kept() == 1);
  CHECK(services.events.outages().front()->state == OutageRecord::State::served);
}

TEST_CASE_METHOD(BookRig, "outage book: an interim record that the peer has finished is not withdrawn", "[node]") {
  OutageRecord last = interim;
  last.state = OutageRecord::State::served;
  last.sequence = 9;
  const bool is_continued = GENERATE(false, true);
  if (!is_continued) last.down_ms += 100;
  book.write(interim);
  OutageRecord own = interim;
  own.state = OutageRecord::State::served;
  book.await(own, true);
  book.receive({last});
  CHECK(std::ranges::count(services.events.outages(), true, &OutageRecord::is_withdrawn) == (is_continued ? 0 : 1));
}

TEST_CASE_METHOD(BookRig, "outage book: a loss stays on record if the lost node has served again alone", "[node]") {
  OutageRecord alone = interim;
  alone.state = OutageRecord::State::served;
  alone.down_ms = 20'000;
  alone.lasted_ms = 1000;
  alone.began_unseen = GENERATE(false, true);
  alone.author = services.step.identity().id == n1 ? n4 : n1;
  book.receive({alone});
  OutageRecord own = interim;
  own.state = OutageRecord::State::served;
  own.loss = NodeLoss{.node = "n4", .end = NodeLoss::End::fenced};
  own.lasted_ms = own.unseen_ms = 60'000;
  book.yield(own);
  REQUIRE(kept() == (alone.began_unseen ? 2 : 1));
  if (alone.began_unseen) CHECK(services.events.outages().back()->end_ms() == 21'000);
}

TEST_CASE_METHOD(BookRig, "outage book: only what was written is withdrawn", "[node]") {
  book.withdraw(interim);
  CHECK(kept() == 0);
  book.receive({interim});
  book.withdraw(interim);
  REQUIRE(kept() == 1);
  CHECK(services.events.outages().front()->is_withdrawn);
  CHECK(book.unfinished("R") == nullptr);
}

}  // namespace duet::test
