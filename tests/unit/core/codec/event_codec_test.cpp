// SPDX-License-Identifier: Apache-2.0
// The records of the event file: what survives a torn or corrupt one, and what other versions read.
#include "core/codec/event_codec.hpp"

#include "core/base/text.hpp"
#include "core/codec/ipc_wire.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/codec/fields.hpp"

using namespace duet;

namespace {

std::vector<ClusterEvent> three_events() {
  std::vector<ClusterEvent> events;
  for (const std::uint64_t number : {7U, 8U, 12U}) {
    events.push_back({.number = number,
                      .cause = 6,
                      .unix_ms = 1'700'000'000'000,
                      .took_ms = 63,
                      .kind = EventKind::resource,
                      .node = NodeId{4},
                      .subject = "VIP",
                      .text = "started",
                      .facts = EventFacts{EventAction::start, EventResult::ok}});
  }
  return events;
}

}  // namespace

TEST_CASE("event codec: records come back as they were, in the stored format", "[codec]") {
  const auto events = three_events();
  const EventRecords found = decode_event_records(encode_event_records(events));
  CHECK(test::same(found.events, events));
  CHECK(found.skipped == 0);
  CHECK(to_hex(encode_event_records(std::span{events}.first(1))) ==
        "10d0010029000000080710061880d095ffbc31203f280430043a035649504207737461727465645a08080110012001380168ff93ab");
}

TEST_CASE("event codec: a torn or corrupt record costs only its own event", "[codec]") {
  const Bytes bytes = encode_event_records(three_events());
  const std::size_t record = bytes.size() / 3;
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    CAPTURE(at);
    const EventRecords torn = decode_event_records(ByteView{bytes}.first(at));
    CHECK(torn.events.size() == at / record);
    CHECK(torn.skipped == at % record);
    Bytes corrupt = bytes;
    corrupt[at] ^= 0x10U;
    auto others = three_events();
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(at / record));
    CHECK(test::same(decode_event_records(corrupt).events, others));
  }
}

TEST_CASE("event codec: numbers never go back", "[codec]") {
  auto events = three_events();
  events[1].number = 7;
  CHECK(decode_event_records(encode_event_records(events)).events.size() == 2);
}

TEST_CASE("event codec: an action of a later version leaves the event with its text", "[codec]") {
  v1::ClusterEvent wire;
  v1::put(wire, three_events().front());
  wire.mutable_facts()->set_action(200);
  v1::Check check;
  ClusterEvent event;
  v1::take(check, wire, event);
  CHECK(check.ok());
  CHECK(event.text == "started");
  CHECK_FALSE(event.facts.has_value());
}
