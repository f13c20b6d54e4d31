// SPDX-License-Identifier: Apache-2.0
// The shared state: what both nodes agree is known. In a node only StateWriter changes it, and it never reads a clock.
// Local things (timers, running operations, clients) are not here.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/digest.hpp"
#include "core/model/config/config.hpp"
#include "core/model/features.hpp"
#include "core/model/ids.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/attribute.hpp"
#include "core/model/state/fitness.hpp"
#include "core/model/state/role_change.hpp"

namespace duet {

// ---- operations -----------------------------------------------------------------------------------------------------

enum class Action : std::uint8_t {
  probe,
  start,
  stop,
  monitor,
  promote,
  demote,
  notify,
  migrate_to,    ///< on the source of a live migration; with two nodes, the target is the other one
  migrate_from,  ///< on its target
  reload,
};

/// To its node, each half of a live migration is a stop or a start.
[[nodiscard]] constexpr Action local_effect(Action action) {
  return action == Action::migrate_to ? Action::stop : action == Action::migrate_from ? Action::start : action;
}

/// It takes something that the other node must not have, so it needs evidence (S1).
[[nodiscard]] constexpr bool acquires(Action action) {
  return local_effect(action) == Action::start || action == Action::promote;
}

/// It makes something active, here or on the other node, so its order must be fresh (S12).
[[nodiscard]] constexpr bool activates(Action action) {
  return acquires(action) || action == Action::migrate_to;
}

enum class OpStatus : std::uint8_t {
  done,       ///< the agent ended by itself; its exit code counts
  timed_out,  ///< killed at its time-out
  error,      ///< killed by a signal, or the result was lost
  not_supported,
  not_installed,
  cancelled,  ///< ended by us, or its result was lost: no failure; after a start only a probe tells what runs
  voided,     ///< never begun (stale order, epoch change): no effect at all
};

struct OpOutcome {
  OpStatus status = OpStatus::done;
  std::int32_t exit_code = 0;  ///< OCF exit code (agents.md 1.3)
  Sentence reason;             ///< exit reason of the agent, at most 512 bytes, escaped
  std::int64_t unix_ms = 0;    ///< when it ended, display only
  std::int64_t took_ms = 0;
  /// Probe, monitor: what was looked at is what the last start on that node made, with an agent or parameters that are
  /// not the order's.
  bool other_parameters = false;
  /// Of a monitor: duet-execd has failed it, because the server hangs. Of another operation: it has failed during the
  /// recovery from that. No node is fenced for either (hang_recovery.hpp).
  bool of_hang = false;
  friend bool operator==(const OpOutcome&, const OpOutcome&) = default;
};

/// An order that was delivered and whose result was not.
struct PendingOp {
  OpId id;
  Action action = Action::probe;
  Sentence why;
  friend bool operator==(const PendingOp&, const PendingOp&) = default;
};

// ---- a resource on a node -------------------------------------------------------------------------------------------

enum class Activity : std::uint8_t {
  unknown,  ///< no probe of this incarnation has ended, or a result was lost
  stopped,
  running,
  failed,  ///< active or possibly active, and not healthy: must be stopped before it is started anywhere
};

/// Failures of one operation of a resource on a node; counts are summed over operations (resources.md 5.2).
struct FailureRecord {
  Action action = Action::monitor;
  Duration interval{0};
  std::int32_t count = 0;  ///< Score::infinite = INFINITY; 0 with on-fail=ignore (shown, not counted)
  OpOutcome last;
  friend bool operator==(const FailureRecord&, const FailureRecord&) = default;
};

/// The role of an instance of a promotable clone. The numbers are on the wire.
enum class Promotion : std::uint8_t {
  none,
  promoted,
  failed,  ///< promoted or possibly promoted, and not healthy: it must be demoted
};

/// What an instance was when its node went down. The numbers are on the wire.
enum class Departure : std::uint8_t { none, active, promoted };

/// A node's part in a live migration (migration.hpp). The numbers are on the wire.
enum class Transit : std::uint8_t {
  none,
  leaving,   ///< the source, from the order of migrate_to until a stop or probe there has ended
  expected,  ///< the target: the resource may appear there without an operation
  arrived,   ///< the target: migrate_to has succeeded, and migrate_from is due
};

/// What this node has heard when it asked the network for an address that would start without evidence (S26). The
/// numbers are on the wire. For several addresses the highest value counts.
enum class Hearing : std::uint8_t {
  none,  ///< there is no reason to ask
  silent,
  asking,  ///< there is no recent result, or the silence is too short yet
  unsent,  ///< the question could not be sent
  answered,
  given_up,  ///< this node runs a part of the service, and cannot have one of its addresses
};

struct MayRun {
  BootId boot;
  OpId since;  ///< highest order to start; evidence E1, E2 of an older operation does not count
  friend bool operator==(const MayRun&, const MayRun&) = default;
};

struct ResourceOnNode {
  Activity activity = Activity::unknown;
  bool probed = false;               ///< a probe of the node's present incarnation has ended (S10)
  std::optional<PendingOp> pending;  ///< at most one (S9)
  OpId highest_op;                   ///< highest operation id that any result from there named
  std::optional<MayRun> may_run;     ///< the node's element of MR(r), if any
  bool stop_failed = false;          ///< S2: only evidence clears it
  bool hard_ban = false;             ///< a result 2, 4, 5: not here until its failures are forgotten
  bool needs_stop = false;           ///< failed monitor: stop before the next start, although activity may be `stopped`
  std::vector<FailureRecord> failures;
  /// The last probe found that the agent, its software or what the parameters name is missing. That is no failure, but
  /// the resource is banned from the node until a probe says otherwise.
  std::optional<OpOutcome> unavailable;
  bool caused_fencing = false;       ///< S23: a failure had the node fenced; survives reboots, until a cleanup
  std::uint32_t quick_failures = 0;  ///< in a row, each within limits::stable_after of a start
  Promotion promotion = Promotion::none;
  /// The node's element of the may-be-promoted set; implies `may_run`. A node that may run the resource and has not
  /// been probed since belongs to that set too.
  bool may_be_promoted = false;
  Departure departure = Departure::none;  ///< of a clone, until the other instance has been notified
  Transit transit = Transit::none;
  bool reload_refused = false;  ///< the agent cannot reload what `needs_stop` is about
  /// Starts in a row after which its service check has failed without ever passing. They are no quick failures.
  std::uint32_t unanswered_starts = 0;
  /// Probes in a row that failed on a node where the resource was not known to run. They have found no second copy.
  std::uint32_t inconclusive_probes = 0;
  /// The digest of the parameters that it runs with, while only a change of them makes it need a stop; else 0.
  std::uint64_t outdated_parameters = 0;
  std::uint32_t retries = 0;  ///< how often in a row its failed start was forgotten, to be tried again
  bool failback_due = false;  ///< failback-delay has passed for a move to this node; until the resource's next start
  /// Of a clone, while this node is lost: the other node's instance ran at the loss. So it is in no common state.
  bool sibling_ran = false;
  /// Of a service that may start without evidence, while this node is absent; so these two are in no common state.
  Hearing hearing = Hearing::none;
  bool waived = false;  ///< `may_run` keeps the resource from no other node
  /// This copy was started although the other node may run one. It lasts until either is known to be stopped.
  bool took_over = false;
  /// It has hung here, and has not run since. Not in the digest, because a node of 0.6.0 that joins drops it.
  bool recovers_from_hang = false;
  friend bool operator==(const ResourceOnNode&, const ResourceOnNode&) = default;
  [[nodiscard]] std::int32_t fail_count() const;  ///< sum, capped at Score::infinite
  void forget_failed_starts() { quick_failures = unanswered_starts = retries = 0; }
};

struct ResourceState {
  std::map<NodeId, ResourceOnNode> on;
  bool fatal = false;               ///< a result 6: nowhere until that failure is forgotten
  std::optional<NodeId> preferred;  ///< one-time `move`; forgotten once it runs there
  /// Where it was found or made running last. Keeps a decision while a resource is between its stop and its start: a
  /// restart stays in place (stickiness and ties count for this node as if it were active there).
  std::optional<NodeId> last_node;
  /// It has not run since it was created or its parameters were changed, so a failure is probably a mistake in the
  /// configuration, which fencing would not repair.
  bool unproven = false;
  bool cloned = false;                  ///< as configured: that it runs on one node says nothing about the other
  std::optional<NodeId> last_promoted;  ///< as `last_node`, for the promoted role
  std::optional<RoleChange> change;     ///< only of a clone with notifications
  /// Its instance was running when the node of the promoted one went down, and none has been promoted since.
  std::optional<NodeId> successor = {};

  /// What failed there bans it no longer, neither from the node nor, with code 6, from the cluster.
  void forget_failures(NodeId node);
  /// The node's boot has ended: nothing runs there, and only `caused_fencing` is remembered.
  void forget_boot(NodeId node, bool ends_takeover = true);
  /// Whether any copy has `took_over`.
  [[nodiscard]] bool is_taken_over() const;
  /// Clears `took_over` once either copy is known to be stopped.
  void settle_takeover();
  /// Remembers the role of an instance before the state forgets it.
  void note_departure(NodeId node);
  /// An order of a role change has been delivered.
  void note_step(NodeId node, const RoleStep& step);
  void end_change(const RoleChangeEnd& end);
  friend bool operator==(const ResourceState&, const ResourceState&) = default;
};

// ---- nodes ----------------------------------------------------------------------------------------------------------

enum class EvidenceKind : std::uint8_t {
  fenced = 3,
  new_boot = 4,
  clean_leave = 5,
  administrator = 6,
  fencing_disabled = 100
};

/// The boot of a node that has made a record.
struct RecordAuthor {
  static constexpr std::size_t boot_digits = 8;
  NodeId node;       ///< 0: not known
  std::string boot;  ///< the first `boot_digits` of its id
  [[nodiscard]] static RecordAuthor of(NodeId node, const BootId& boot) {
    return {node, boot.get().substr(0, boot_digits)};
  }
  friend bool operator==(const RecordAuthor&, const RecordAuthor&) = default;
};

/// Durable reason why a boot no longer runs anything (E3 .. E6).
struct Evidence {
  EvidenceKind kind{};
  NodeId node;
  BootId boot;
  std::string id;      ///< "E3-7": unique among this cluster's records
  std::string detail;  ///< device, administrator, ...
  /// Of a clean leave: what nobody managed was left running, so these stay in the may-run set of the boot. Ascending.
  std::vector<ObjectId> left_running;
  RecordAuthor author = {};  ///< to a later boot of that node it proves nothing (S3e); `id` names it too
  friend bool operator==(const Evidence&, const Evidence&) = default;
};

enum class Membership : std::uint8_t {
  absent,   ///< not in the view
  present,  ///< in the view; hello, snapshot or probes not finished ("pending")
  joined,
};

/// How a node has fared without its peer. That decides which of two copies stays after a takeover (S26).
struct SplitRecord {
  bool started_alone = false;  ///< it had not joined its peer in this boot
  bool heard_others = false;   ///< machines other than the peer have answered it
  friend bool operator==(const SplitRecord&, const SplitRecord&) = default;
};

struct NodeState {
  Membership membership = Membership::absent;
  Incarnation incarnation;           ///< the last one known; boot empty = never seen
  bool unclean = false;              ///< left without clean leave, and no evidence yet
  bool in_corosync = false;          ///< present in corosync's membership (process down is not node down)
  bool leaving = false;              ///< asked for a clean shutdown
  bool reported = false;             ///< its join report was applied
  std::uint64_t joined_at = 0;       ///< join number: lower = older member = coordinator
  bool in_ledger = false;            ///< this boot has joined, is about to, or can alone: it may run things; else E7
  std::vector<NodeId> join_acks;     ///< nodes on which this incarnation's join is durable
  std::optional<Evidence> evidence;  ///< against `incarnation.boot`
  std::string why;                   ///< one sentence for people
  bool awaits_unfencing = false;     ///< from its join report until one of its ticks denies it
  Fitness fitness = {};              ///< as its newest tick has it
  /// Replaces the configured standby. It was ordered while a node could not store it, and is committed when both can.
  std::optional<bool> provisional_standby = {};
  SplitRecord split = {};  ///< as its last hello had it. Not in the digest, because a node of 0.6.0 drops it
  friend bool operator==(const NodeState&, const NodeState&) = default;
};

// ---- fencing, failures, history
// ---------------------------------------------------------------------------------------

enum class CauseKind : std::uint8_t {
  lost,           ///< (a) boot left the view without clean leave
  stop_failed,    ///< (b)
  silent,         ///< (c) daemon silent in the view
  resource_rule,  ///< (d) on-fail=fence
  startup,        ///< (e) ledger boot, never seen since
  administrator,  ///< (f)
  notice,         ///< (g) host notice confirmed by the device
  dlm,            ///< (h) DLM has lost a node that is still a member
};

enum class FenceOutcome : std::uint8_t { pending, succeeded, failed, cancelled };

/// What status queries have confirmed after a fencing.
enum class Verified : std::uint8_t { nothing, power_off, fabric_off };

struct FenceEvent {
  std::string id;
  NodeId target;
  NodeId by;
  BootId boot;
  CauseKind cause{};
  FenceAction action{};
  FenceOutcome outcome = FenceOutcome::pending;
  std::string device;
  Sentence detail;
  std::uint32_t attempts = 0;
  std::int64_t unix_ms = 0;
  bool manual = false;  ///< an administrator confirmed that it is off; `id` is then that of the evidence
  Verified verified = Verified::nothing;
  friend bool operator==(const FenceEvent&, const FenceEvent&) = default;
};

/// FenceEvent::device of `stonith confirm`. It is sent to the other node, and cannot be the id of a device.
inline constexpr const char* manual_confirmation_device = "a human";

/// What a node's last health check of a fence device found.
struct DeviceSeen {
  bool healthy = false;
  std::uint64_t fingerprint = 0;  ///< of the settings that were checked (core/fencing/device.hpp)
  Sentence detail;                ///< why not; display only
  /// Of a device that is asked for its machines: the nodes whose plugs its list has had, ascending. Absent: no list
  /// yet.
  std::optional<std::vector<NodeId>> listed;
  bool refuted = false;  ///< only with `healthy`: the device has reported a running node as off
  friend bool operator==(const DeviceSeen&, const DeviceSeen&) = default;
};

struct DeviceState {
  bool verified = false;  ///< healthy at least once on some node since it was created (S18)
  std::map<NodeId, DeviceSeen> seen;
  friend bool operator==(const DeviceState&, const DeviceState&) = default;
};

/// The configuration entry that is prepared and not yet committed.
struct PreparedEntry {
  ConfigEntry entry;
  NodeId origin;
  std::uint64_t request = 0;  ///< of the origin, to answer its client
  std::vector<NodeId> acked;  ///< nodes that said it is durable there
  friend bool operator==(const PreparedEntry&, const PreparedEntry&) = default;
};

struct ClusterState {
  std::uint32_t stream_epoch = 0;
  std::uint64_t join_counter = 0;
  bool solo = false;  ///< the peer is down by evidence: commits alone are possible
  std::map<NodeId, NodeState> nodes;
  std::map<ObjectId, ResourceState> resources;  ///< primitives only
  std::vector<FenceEvent> fencing;              ///< newest last, at most limits::fencing_history
  std::map<ObjectId, DeviceState> devices;      ///< of committed devices that some node has reported
  std::optional<PreparedEntry> prepared;
  std::optional<std::string> fork;  ///< S3d: text that names both branches
  /// The lower stream minor of the two hellos of the last join; before any join, that of this node. A message or a
  /// shared rule that is newer than oldest_minor must ask for it.
  std::uint16_t level = stream_minor;
  AttributeTable attributes;  ///< what agents have written

  /// An unknown node is absent and has never been seen.
  [[nodiscard]] const NodeState& node(NodeId id) const;
  [[nodiscard]] const ResourceOnNode* find(std::string_view resource, NodeId node) const;
  [[nodiscard]] std::vector<NodeId> joined() const;
  /// The oldest joined member; nullopt while nobody is joined.
  [[nodiscard]] std::optional<NodeId> coordinator() const;
  /// Over everything that decides; equal on both nodes at the same place of the stream (S16).
  [[nodiscard]] std::uint64_t digest() const;
  /// Raised by whoever changes what the digest is made of: nodes of two versions compare no others (S17).
  static constexpr std::uint32_t digest_form = 3;
  /// The first of its invariants that is broken; empty if all hold.
  [[nodiscard]] std::string contradiction() const;
  /// Aborts if there is one.
  void check() const;
  friend bool operator==(const ClusterState&, const ClusterState&) = default;
};

std::string_view to_string(Action);
std::string_view to_string(OpStatus);
std::string_view to_string(Activity);
std::string_view to_string(EvidenceKind);
std::string_view to_string(Membership);
std::string_view to_string(CauseKind);
std::string_view to_string(FenceOutcome);

}  // namespace duet
