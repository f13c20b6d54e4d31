// SPDX-License-Identifier: Apache-2.0
// What NodeCore is told, and what it asks for. The driver (duetd, or the simulator) turns callbacks into events and
// performs commands in the order in which they are given.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "core/base/log_level.hpp"
#include "core/base/result.hpp"
#include "core/message/exec.hpp"
#include "core/message/ipc.hpp"
#include "core/message/ledger.hpp"
#include "core/message/stream.hpp"
#include "core/trace/trace.hpp"
#include "core/xvm/notice.hpp"

namespace duet {

/// What a node knows about itself when duetd starts. Boot id and start counter come with ExecConnected: before that
/// nothing is sent and nothing decided.
struct NodeIdentity {
  NodeId id;
  std::string name;
  std::string cluster_name;
  std::vector<Node> nodes;  ///< corosync's node list: becomes the first configuration of a new cluster
  std::string version;
  // Tests change these two, for a node that behaves like another version.
  std::uint16_t minor = stream_minor;
  std::span<const FeatureInfo> features = feature_table();
};

// ---- events ---------------------------------------------------------------------------------------------------------

enum class LeaveReason : std::uint8_t { leave, node_down, process_down };

/// A configuration change of the CPG group. `members` is everybody who is in it now (self included), `left` who went.
/// Handle `left` before `joined`: a quick restart shows a node in both.
struct ViewChanged {
  std::uint64_t ring = 0;
  std::vector<NodeId> members;
  struct Left {
    NodeId node;
    LeaveReason reason{};
  };
  std::vector<Left> left;
  std::vector<NodeId> joined;
};
/// corosync's quorum and node membership: another connection than CPG's, so neither is before the other.
struct QuorumChanged {
  bool quorate = false;
  bool waiting_for_all = false;
  std::vector<NodeId> members;  ///< nodes that corosync sees, daemon or not
  std::uint64_t ring = 0;       ///< as in ViewChanged
};
/// The CPG connection is lost; nothing is delivered any more until StreamOpened.
struct StreamClosed {};
/// What corosync's live configuration says about the assumptions on it (invariants.md section 5).
struct Transport {
  bool encrypted = true;       ///< A9: cipher and hash are not `none`
  bool waits_for_all = true;   ///< A3, R5: a node that boots alone is not quorate
  Duration gives_up_after{0};  ///< so long it hears nothing of a node that it calls lost; 0: not known
  Duration vote_wait{0};       ///< so long it may then wait for a quorum device, which votes for one node only
};
/// Joined the group (again) with a new handle; a ViewChanged that contains self follows.
struct StreamOpened {
  Transport transport;
};
/// corosync has loaded its configuration again: Transport::gives_up_after as it is now.
struct DetectionChanged {
  Duration gives_up_after{0};
};
/// `sender` is what CPG reports; it equals message.sender (the driver drops others).
struct Delivered {
  StreamMessage message;
};
/// A message of `sender` that could not be decoded, or that is not its own (SEC-CPG 4).
struct MessageRefused {
  NodeId sender;
  std::string why;
};
/// Answer to Persist. On failure nothing of it is durable.
struct Persisted {
  std::uint64_t token = 0;
  bool ok = true;
  std::string error;
};
struct ExecConnected {
  ExecWelcome welcome;
};
struct ExecLost {};
struct ExecReplied {
  ExecReply reply;
};  ///< RunBegun, RunEnded, ResourceHint, Fitness
/// The host of a virtual machine says that it has ended. Perhaps it is wrong, late, or not the host at all.
struct HostNoticed {
  xvm::Notice notice;
};
/// A client of the local IPC asks for a change. `client` names it in the answer.
struct AdminAsked {
  std::uint64_t client = 0;
  AdminRequest request;
};
/// What keeps this node from delivering alerts now, one sentence each.
struct AlertsReported {
  std::vector<Sentence> problems;
};
/// What the free space and the state of the file systems mean for this node.
struct DisksChecked {
  Fitness fitness;
};
/// The answer to LookForProcess, if there is no such process.
struct ProcessEnded {
  std::uint32_t pid = 0;
};
/// The answer to AskForFarewell.
struct FarewellAnswered {
  std::uint64_t question = 0;
  Result<Incarnation> farewell;  ///< the duetd that has left there, if none has started since; else why there is none
};
/// SIGTERM: leave cleanly, then Stopped.
struct StopWanted {};
struct TimePassed {};

using Event =
    std::variant<ViewChanged, QuorumChanged, StreamClosed, StreamOpened, DetectionChanged, Delivered, MessageRefused,
                 Persisted, ExecConnected, ExecLost, ExecReplied, HostNoticed, AdminAsked, StopWanted, TimePassed,
                 AlertsReported, DisksChecked, ProcessEnded, JobList, FarewellAnswered>;

// ---- commands
// ---------------------------------------------------------------------------------------------------------

/// Send to the group. The driver keeps order and retries on flow control (A7).
struct Multicast {
  StreamMessage message;
};
/// Drop every message that was given to Multicast and not yet handed to corosync.
struct DiscardUnsent {};
/// Store all records in one transaction; answer with Persisted.
struct Persist {
  std::uint64_t token = 0;
  std::vector<StoreRecord> records;
};
/// To duet-execd.
struct Execute {
  ExecRequest request;
};
/// Listen for the notices of these hosts, and of no others: the parameters of each fence device that has notice=yes.
struct FollowNotices {
  std::vector<Attributes> devices;
};
/// Ask corosync for quorum although it has not seen the peer. If that works, a QuorumChanged follows.
struct CancelWaitForAll {};
/// Asks whether the process of a command that holds a temporary stop on this node still exists.
struct LookForProcess {
  std::uint32_t pid = 0;
};
/// Asks the duet-admind of `node` whether `leaver` is still the last duetd there. The answer may never come.
struct AskForFarewell {
  std::uint64_t question = 0;
  std::string node;
  Incarnation leaver;
};
struct Answer {
  std::uint64_t client = 0;
  AdminReply reply;
};
/// For the log (and the events of the command line): a decision with its reason.
struct LogLine {
  LogLevel level = LogLevel::info;
  std::string text;
  Sentence rest = {};  ///< the end of `text`, if that can quote a user or a program
};
/// For the checkers.
struct Trace {
  TraceEvent event;
};
/// The clean leave is complete, or was given up (`reason` then not empty): the process may end.
struct Stopped {
  std::string reason;
  bool stays_out = false;  ///< the next duetd must not join before the peer has had the time to fence this node
};

using Command = std::variant<Multicast, DiscardUnsent, Persist, Execute, FollowNotices, Answer, LogLine, Trace, Stopped,
                             CancelWaitForAll, LookForProcess, AskForFarewell>;

}  // namespace duet
