// SPDX-License-Identifier: Apache-2.0
// Whom the host tells that a domain has ended, and how often.
#include "core/fencehost/notifier.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/fencehost/addresses.hpp"

namespace duet::fencehost {

using bench::at;

namespace {

const Sha256 current_key{1};
const Sha256 former_key{2};
const Ended vm1_ended{xvm::MachineEnd::panicked, "vm1", "44179D3F-6c63-474f-a212-20c8b4b25b16"};
const Permissions everybody{std::nullopt};
const Permissions told_groups{std::vector<Group>{{"a", {at("192.0.2.1"), at("192.0.2.2")}, {"vm1", "vm2"}},
                                                 {"b", {at("192.0.2.2"), at("192.0.2.3")}, {vm1_ended.uuid}},
                                                 {"c", {at("192.0.2.4")}, {"vm3"}},
                                                 {"d", {}, {"vm4"}}}};

}  // namespace

TEST_CASE("notifier: each end is told three times, as one notice", "[fencehost]") {
  Notifier notifier{{current_key}, everybody, 77};
  Instant now{5s};
  CHECK_FALSE(notifier.next_wakeup());
  notifier.ended(now, vm1_ended);
  std::vector<xvm::Notice> told;
  int turns = 0;
  for (; notifier.next_wakeup(); ++turns) {
    now = *notifier.next_wakeup();
    for (const NoticeToSend& one : notifier.take(now)) {
      CHECK(one.to.empty());
      told.push_back(*xvm::decode_notice(one.datagram, current_key));
    }
  }
  CHECK(turns == 3);
  CHECK(now - Instant{5s} == 100ms);
  const xvm::Notice wanted{vm1_ended.how, "vm1", "44179d3f-6c63-474f-a212-20c8b4b25b16", 77, 1};
  CHECK(told == std::vector{wanted, wanted, wanted});
  notifier.ended(now, vm1_ended);
  CHECK(xvm::decode_notice(notifier.take(now).at(0).datagram, current_key)->sequence == 2);
}

TEST_CASE("notifier: only the node that asked is told where a domain runs", "[fencehost]") {
  Notifier notifier{{current_key}, everybody, 77};
  notifier.running(Instant{1s}, at("192.0.2.2"), {"vm1", vm1_ended.uuid}, 3);
  const auto told = notifier.take(Instant{1s});
  REQUIRE(told.size() == 1);
  CHECK(told[0].to == std::vector{at("192.0.2.2")});
  CHECK(std::string(told[0].datagram.begin(), told[0].datagram.begin() + 4) == "DUER");
  const auto notice = xvm::decode_notice(told[0].datagram, current_key);
  REQUIRE(notice);
  CHECK(notice->domain == "vm1");
  CHECK(notice->sender == 77);
  CHECK(notice->running_in_lane == 3U);
  CHECK(notifier.count() == 0);
}

TEST_CASE("notifier: while the key is being replaced both keys sign", "[fencehost]") {
  Notifier notifier{{current_key, former_key}, everybody, 77};
  notifier.ended(Instant{1s}, vm1_ended);
  const auto told = notifier.take(Instant{1s});
  REQUIRE(told.size() == 2);
  CHECK(xvm::decode_notice(told[0].datagram, current_key).value() ==
        xvm::decode_notice(told[1].datagram, former_key).value());
}

TEST_CASE("notifier: who may act on a domain is told of it, and nobody else", "[fencehost]") {
  Notifier notifier{{current_key}, told_groups, 77};
  notifier.ended(Instant{1s}, vm1_ended);
  const auto told = notifier.take(Instant{1s});
  REQUIRE(told.size() == 1);
  CHECK(told[0].to == std::vector{at("192.0.2.1"), at("192.0.2.2"), at("192.0.2.3")});
  notifier.ended(Instant{9s}, {vm1_ended.how, "vm1", "no uuid"});
  for (const char* name : {"vm4", "vm5"}) {
    notifier.ended(Instant{9s}, {vm1_ended.how, name, "44179d3f-6c63-474f-a212-20c8b4b25b17"});
  }
  CHECK(notifier.count() == 1);
}

TEST_CASE("notifier: without a key nobody is told anything", "[fencehost]") {
  Notifier notifier{{}, everybody, 77};
  notifier.ended(Instant{1s}, vm1_ended);
  CHECK(notifier.take(Instant{1s}).empty());
}

TEST_CASE("notifier: of a thousand at once the newest are told", "[fencehost]") {
  Notifier notifier{{current_key}, everybody, 77};
  for (int i = 0; i < 5000; ++i) notifier.ended(Instant{1s}, vm1_ended);
  const auto told = notifier.take(Instant{1s});
  CHECK(told.size() == 1024);
  CHECK(xvm::decode_notice(told.back().datagram, current_key)->sequence == 5000);
}

}  // namespace duet::fencehost
