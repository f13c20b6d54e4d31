// SPDX-License-Identifier: Apache-2.0
// Events as duetd records them, for the tests of alerts.
#pragma once

#include "core/message/ipc.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::alertd {

using cli::test::server1;
using cli::test::server4;
using cli::test::tutorial_view;

struct Told {
  std::vector<ClusterEvent> events;
  std::int64_t unix_ms = 1'795'356'286'120;

  /// Adds an event. If `follows` is set, its cause is the previous event.
  const ClusterEvent& add(EventKind kind, NodeId node, const std::string& subject, const EventFacts& facts,
                          bool follows = true) {
    const std::uint64_t last = events.empty() ? 0 : events.back().number;
    unix_ms += 100;
    events.push_back(
        {last + 1, follows ? last : 0, unix_ms, 20, kind, node, subject, event_text(facts), {}, "", facts});
    return events.back();
  }
  const ClusterEvent& start(NodeId node, const std::string& resource, bool follows = true) {
    return add(EventKind::resource, node, resource, {EventAction::start, EventResult::ok}, follows);
  }
  void fence(NodeId node) {
    add(EventKind::fencing, node, "", {EventAction::fence, EventResult::requested, "it is gone"});
    events.back().step = EventStep::to_be_fenced;
    add(EventKind::fencing, node, "vmfence", {EventAction::fence, EventResult::ok});
  }
  /// Adds the events of a failover from server1 to server4.
  void failover() {
    add(EventKind::node, server1, "", {EventAction::power, EventResult::lost, "crashed, reported by its host"}, false);
    add(EventKind::node, server1, "", {EventAction::membership, EventResult::lost});
    fence(server1);
    start(server4, "VIP");
    start(server4, "haproxy");
    const std::int64_t began = unix_ms - 520;
    const NodeLoss loss{"server1", CauseKind::notice, "", NodeLoss::End::fenced, 20, 320};
    record({began,
            {},
            loss,
            server4,
            "hagroup",
            "server1",
            "server4",
            "",
            {},
            began,
            520,
            false,
            OutageRecord::State::served});
  }
  void record(const OutageRecord& outage) {
    add(EventKind::resource, server4, outage.service, {.action = EventAction::move, .outage = outage}, false);
  }
};

}  // namespace duet::alertd
