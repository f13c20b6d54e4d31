// SPDX-License-Identifier: Apache-2.0
// Random but valid requests to duetd, and its replies.
#include "core/model/reports/finding_codes.hpp"
#include "tests/unit/core/codec/generate.hpp"

namespace duet::test {

IpcRequest Generator::ipc_request(std::size_t index) {
  switch (index % std::variant_size_v<IpcRequestBody>) {
    case 0:
      return {u64(), GetCluster{u64(), static_cast<std::uint32_t>(below(30'001))}};
    case 1:
      return {u64(), GetHistory{u32(), u64(), flip()}};
    case 2:
      return {u64(), request()};
    case 4:
      return {u64(), JobList{{planned_job()}}};
    default:
      return {u64(), GetEvents{u64()}};
  }
}

ClusterView Generator::view() {
  ClusterView out;
  out.generation = u64();
  out.self = node();
  out.node_name = flip() ? "server1" : "";
  out.version = "0.1.0";
  out.own_minor = static_cast<std::uint16_t>(below(5));
  out.peer_minor = static_cast<std::uint16_t>(below(5));
  out.peer_joined_unix_ms = u32();
  out.longest_heartbeat_gap_ms = u32();
  out.heartbeats_heard_ms = u32();
  out.corosync_connected = flip();
  out.executor_connected = flip();
  out.quorate = flip();
  out.waiting_for_all = flip();
  out.now_unix_ms = wall_time();
  out.committed = entry();
  out.state = state();
  out.effective = flip() ? out.committed.config : config();
  out.overrides = list<AdminRequest>(2, [this] { return request(); });
  out.fencing = list<FencingProgress>(
      2, [this] { return FencingProgress{node(), pick<CauseKind>(), text(), u32(), text(), milliseconds(), flip()}; });
  out.hosts = list<NodeHost>(2, [this] { return NodeHost{node(), id(), "10.0.0.21", flip()}; });
  out.devices =
      list<DeviceHealth>(2, [this] { return DeviceHealth{id(), node(), flip(), flip(), text(), milliseconds()}; });
  const auto finding = [this] {
    const Code code = finding_codes()[1 + below(finding_codes().size() - 1)].code;
    return Finding{code, flip() ? Severity::error : Severity::warning, text(), text(), text(), text(), text()};
  };
  out.unsafe = list<Finding>(2, finding);
  out.retries = list<RetryTime>(2, [this] { return RetryTime{id(), node(), milliseconds()}; });
  out.stops = list<StopProgress>(2, [this] { return StopProgress{id(), node(), milliseconds(), milliseconds()}; });
  out.outages = list<OutageRecord>(2, [this] { return outage(); });
  if (flip()) out.job = planned_job();
  out.unequal_files = names();
  out.links_down = list<LinkFault>(2, [this] {
    return LinkFault{node(), static_cast<std::uint32_t>(below(8)), "10.0.0.1", "10.0.0.4"};
  });
  out.warnings = list<Finding>(2, finding);
  if (flip()) out.delay = DelayStatus{id(), "server4", milliseconds(), milliseconds(), flip()};
  out.own_turn = static_cast<TurnState>(below(10));
  out.peer_turn = static_cast<TurnState>(below(10));
  return out;
}

HistoryItem Generator::history_item() {
  HistoryItem out;
  out.position = position();
  out.hash = digest();
  out.author = "root@server4";
  out.command = text();
  out.unix_ms = wall_time();
  out.config = config();
  return out;
}

ClusterEvent Generator::event() {
  return {u64(),
          u64(),
          wall_time(),
          milliseconds(),
          static_cast<EventKind>(below(5)),
          maybe<NodeId>([this] { return node(); }),
          flip() ? id() : "",
          text(),
          maybe<EventStep>([this] { return static_cast<EventStep>(below(6)); }),
          text(),
          maybe<EventFacts>([this] {
            return EventFacts{static_cast<EventAction>(below(39)),
                              static_cast<EventResult>(below(8)),
                              text(),
                              pick<OpStatus>(),
                              static_cast<std::int32_t>(below(256)),
                              duration(),
                              pick<FenceAction>(),
                              u64(),
                              name(),
                              below(2) == 0,
                              maybe<MoveRecord>([this] { return move_record(); }),
                              maybe<OutageRecord>([this] { return outage(); }),
                              flip()};
          })};
}

IpcReply Generator::ipc_reply(std::size_t index) {
  switch (index % std::variant_size_v<IpcReplyBody>) {
    case 0:
      return {u64(), view()};
    case 1:
      return {u64(), HistoryReply{list<HistoryItem>(3, [this] { return history_item(); }), flip()}};
    case 2:
      return {u64(), reply()};
    default:
      return {u64(), EventsReply{list<ClusterEvent>(3, [this] { return event(); })}};
  }
}

}  // namespace duet::test
