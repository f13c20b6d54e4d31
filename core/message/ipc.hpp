// SPDX-License-Identifier: Apache-2.0
// Local IPC between the command line and duetd: framed requests and replies, in order, one connection per caller.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/message/admin.hpp"
#include "core/message/delay_report.hpp"
#include "core/message/event_facts.hpp"
#include "core/message/ledger.hpp"
#include "core/message/planned_job.hpp"
#include "core/message/turn_report.hpp"
#include "core/model/state/state.hpp"

namespace duet {

enum class Role : std::uint8_t { none, reader, admin };

/// Everything that `status`, `why`, `config`, `verify` need; the client renders and explains with the pure policy code.
struct GetCluster {
  std::uint64_t newer_than = 0;  ///< 0: answer at once; else wait until `generation` is greater (at most wait_ms)
  std::uint32_t wait_ms = 0;     ///< at most 30,000
};
/// Commits, newest last.
struct GetHistory {
  std::uint32_t count = 20;
  std::uint64_t before = 0;  ///< only commits with a lower index; 0: all
  bool brief = false;        ///< without their configurations
};

/// What happened, newest last, as far as this duetd has kept it.
struct GetEvents {
  std::uint64_t newer_than = 0;  ///< number of the last one that is known
};

using IpcRequestBody = std::variant<GetCluster, GetHistory, AdminRequest, GetEvents, JobList>;

struct IpcRequest {
  std::uint64_t number = 0;
  IpcRequestBody body;
};

/// How the fencing of the peer goes, on this node.
struct FencingProgress {
  NodeId target;
  CauseKind cause{};
  std::string step;  ///< for display: "verifying the power-off through vmfence", "retry"
  std::uint32_t attempts = 0;
  Sentence last_error;
  std::int64_t next_try_ms = 0;  ///< from now; 0: running
  bool has_failed = false;       ///< an attempt has failed at every level, and no host holds the present one
};

/// The host that has last reported a node as on, through one fence device.
struct NodeHost {
  NodeId node;
  ObjectId device;
  std::string address;
  bool silent = false;  ///< it has not answered the device's last call
};

/// Of one device, as one node sees it.
struct DeviceHealth {
  ObjectId device;
  NodeId node;
  bool known = false;  ///< a monitor with the present settings has ended there
  bool healthy = false;
  Sentence detail;
  std::int64_t age_ms = 0;
};

/// corosync reaches the other node, but not over this link.
struct LinkFault {
  NodeId node;             ///< at the other end
  std::uint32_t link = 0;  ///< 0 .. 7
  std::string from;        ///< addresses
  std::string to;
};

/// A stop under way on either node, timed from the delivery of its order to this one. For display only: the agent's own
/// timeout begins later if the stop has to wait for another operation.
struct StopProgress {
  ObjectId resource;
  NodeId node;
  std::int64_t elapsed_ms = 0;
  std::int64_t timeout_ms = 0;
};

/// When a failed start is tried again, if start_retry() allows it then. For display only.
struct RetryTime {
  ObjectId resource;
  NodeId node;
  std::int64_t in_ms = 0;
};

struct ClusterView {
  std::uint64_t generation = 0;  ///< grows with each change of what is in here
  NodeId self;
  std::string node_name;
  std::string version;
  bool corosync_connected = false;
  bool executor_connected = false;
  bool quorate = false;
  bool waiting_for_all = false;
  std::int64_t now_unix_ms = 0;
  ConfigEntry committed;
  ClusterState state;
  ClusterConfig effective;  ///< committed plus emergency overrides
  std::vector<AdminRequest> overrides;
  std::vector<FencingProgress> fencing;
  std::vector<DeviceHealth> devices;  ///< by device, then node; of nodes in the cluster and of this one
  /// Why this node manages nothing although it could: what is unsafe about corosync's configuration (A9, R5). Nothing
  /// starts then.
  std::vector<Finding> unsafe;
  std::vector<LinkFault> links_down;
  std::vector<Finding> warnings;  ///< damaged store, lying device, disk full, ...
  std::uint16_t own_minor = 0;    ///< of the stream
  std::uint16_t peer_minor = 0;   ///< likewise, and 0 while the peer is not a member
  std::vector<NodeHost> hosts = {};
  std::vector<RetryTime> retries = {};
  std::vector<StopProgress> stops;       ///< without those ordered before this duetd joined
  std::int64_t peer_joined_unix_ms = 0;  ///< by this node's clock; 0: the peer is not a member, or has not said it
  std::optional<PlannedJob> job = {};    ///< the one that is running
  std::vector<std::string> unequal_files = {};  ///< listed files that differ between the nodes; readers get no digests
  std::int64_t longest_heartbeat_gap_ms = 0;    ///< of the peer, since this duetd started; 0: none was measured
  std::int64_t heartbeats_heard_ms = 0;         ///< the sum of all measured gaps
  std::optional<DelayStatus> delay = {};        ///< absent: no counted power-off needs more than the default
  std::vector<OutageRecord> outages = {};       ///< those that have no final record among the events yet
  TurnState own_turn = TurnState::unknown;
  TurnState peer_turn = TurnState::unknown;
};

struct HistoryItem {
  ConfigPosition position;
  std::string hash;
  std::string author;
  std::string command;
  std::int64_t unix_ms = 0;
  ClusterConfig config;
};
struct HistoryReply {
  std::vector<HistoryItem> items;
  bool more = false;  ///< older ones were asked for, and did not fit
};

enum class EventKind : std::uint8_t { node, quorum, fencing, resource, configuration };

/// The steps of a failover that programs look for among the events.
enum class EventStep : std::uint8_t { other, started, stopped, joined, to_be_fenced, fenced };

/// One thing that happened in the cluster, as the node that answers learnt of it.
struct ClusterEvent {
  std::uint64_t number = 0;  ///< ascending on each node, also across restarts
  std::uint64_t cause = 0;   ///< number of the event that it follows from; 0: of none
  std::int64_t unix_ms = 0;  ///< when it ended
  std::int64_t took_ms = 0;  ///< 0: a moment
  EventKind kind{};
  std::optional<NodeId> node = {};       ///< where, or about which
  ObjectId subject = {};                 ///< resource or fence device; empty: none
  std::string text = {};                 ///< for people, in the past tense: "stopped"
  std::optional<EventStep> step = {};    ///< early releases stored none: read it with step_of()
  Sentence reason = {};                  ///< of to_be_fenced: why, in a few words
  std::optional<EventFacts> facts = {};  ///< what `text` is rendered from; early releases stored none
};
struct EventsReply {
  std::vector<ClusterEvent> items;  ///< ascending
};

using IpcReplyBody = std::variant<ClusterView, HistoryReply, AdminReply, EventsReply>;

struct IpcReply {
  std::uint64_t number = 0;
  IpcReplyBody body;
};

}  // namespace duet
