// SPDX-License-Identifier: Apache-2.0
// Orders from duetd to duet-execd and what comes back (replication.md 9). Typed: no command line, no path.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/time.hpp"
#include "core/message/resource_survey.hpp"
#include "core/model/config/config.hpp"
#include "core/model/state/readiness.hpp"
#include "core/model/state/state.hpp"

namespace duet {

// ---- duetd -> execd -------------------------------------------------------------------------------------------------

struct ExecHello {
  std::uint16_t major = 1;
  std::uint32_t pid = 0;
};

/// Run one action of a resource agent, systemd unit or init script.
struct RunAgent {
  std::uint64_t run = 0;  ///< chosen by duetd, unique in its incarnation; kept by execd with the result
  OpId op;                ///< valid for orders, not for recurring monitors
  ObjectId resource;
  AgentRef agent;
  Action action{};
  Duration interval{0};
  std::uint32_t check_level = 0;  ///< OCF_CHECK_LEVEL
  Attributes parameters;
  Attributes meta;  ///< becomes OCF_RESKEY_CRM_meta_*
  std::string node_name;
  Duration timeout{0};
  /// A start is refused (voided) when the boot-time clock is past this: a paused process must not act on old orders
  /// (S12).
  std::optional<Instant> not_after;
  bool follows_unit = false;  ///< a stop may outlast `timeout` while systemd is stopping the unit (stop_time.hpp)
};
/// Kill it; the answer is RunEnded with status cancelled (or its result, if it was quicker).
struct CancelRun {
  std::uint64_t run = 0;
};
/// Forget a kept result.
struct AckResult {
  std::uint64_t run = 0;
};
/// Run a fence agent; parameters go by stdin. Not kept over a restart of duetd.
struct RunFenceAgent {
  std::uint64_t run = 0;
  std::string agent;      ///< file name, fence_*
  std::string action;     ///< off, on, reboot, status, monitor, list, metadata
  Attributes parameters;  ///< complete, without pcmk_*; nodename and plug/port are in it
  Duration timeout{0};
};
/// Report at once when the resource seems to have gone: unit inactive, address or link gone, main process exited.
struct WatchResource {
  ObjectId resource;
  AgentRef agent;
  Attributes parameters;
  Attributes check = {};                ///< the settings of its service check; empty: it has none
  bool stopped = false;                 ///< it must not run on this node: report when it seems to have appeared
  std::uint32_t unanswered_starts = 0;  ///< each lengthens the start period of the check
};
struct UnwatchResource {
  ObjectId resource;
};
/// The resource is no longer ours: remove the unit's drop-in.
struct ForgetResource {
  ObjectId resource;
  AgentRef agent;
};
/// reboot(2). In a container that ends the container.
struct RebootNow {
  std::string reason;
};
/// Meta-data of an agent (XML), for validation and descriptions.
struct QueryMetadata {
  std::uint64_t run = 0;
  AgentRef agent;
};
/// The key by which notices of hosts are checked (core/xvm/notice.hpp), derived from the fence key in this file, which
/// duetd may not read. The answer is RunEnded with the 32 bytes as output, or with a reason.
struct DeriveNoticeKey {
  std::uint64_t run = 0;
  std::string key_file;
};
/// Whether the peer may take a message on sbd's disks for the end of this node. It outlasts duetd.
struct RelyOnSbd {
  bool relied_on = false;
};
/// Examine these now, and again and again until the next such order. The results come as part of the Fitness.
struct ExamineReadiness {
  std::uint32_t round = 0;  ///< for the report
  std::vector<ReadinessSubject> subjects;
  /// The other node's `files` and `rolled_out`. Absent while it is not in the cluster, and if no node has any.
  std::optional<Readiness> peer = {};
  friend bool operator==(const ExamineReadiness&, const ExamineReadiness&) = default;
};
struct ManagedUnit {
  ObjectId resource;
  AgentRef agent;
  Attributes parameters = {};  ///< as in a ReadinessSubject
  friend bool operator==(const ManagedUnit&, const ManagedUnit&) = default;
};
/// Keep systemd from starting the units of these resources, except while they run here. It holds until the next such
/// order, also across boots.
struct GateUnits {
  std::vector<ManagedUnit> units;
  std::vector<ManagedUnit> left_alone = {};  ///< their gate is open for the rest of this boot
  friend bool operator==(const GateUnits&, const GateUnits&) = default;
};
struct FloatingAddress {
  ObjectId resource;
  std::string address;
  std::string nic;  ///< empty: the interface that is in the address's network
};
/// Ask the network whether another machine has these addresses. The answer is AddressesHeard.
struct AskForAddresses {
  std::uint64_t question = 0;
  std::vector<FloatingAddress> addresses;
  SurveyResources units = {};  ///< the stateless units, whose ties are looked for at the same time
  /// Ask instead whether any machine but the peer answers on the interface of each address.
  bool of_neighbours = false;
  std::vector<std::uint64_t> peer_hardware = {};  ///< only with `of_neighbours`
};
/// Tell the neighbours again that these addresses are on this node.
struct AnnounceAddresses {
  std::vector<FloatingAddress> addresses;
};
struct WantedTracker {
  std::string attribute;  ///< the name under which its verdict is reported
  Attributes settings;    ///< Tracker::test
  std::string verdict;    ///< the last one of this boot, from which a new checker goes on; empty: none
  friend bool operator==(const WantedTracker&, const WantedTracker&) = default;
};
/// Run these trackers until the next such order. The answers are ScriptReports.
struct RunTrackers {
  std::vector<WantedTracker> trackers;
  friend bool operator==(const RunTrackers&, const RunTrackers&) = default;
};
/// What this node is for a resource that has notify scripts.
struct NotifyState {
  ObjectId resource;
  std::string state = {};                   ///< such as MASTER; empty: the last one stays
  std::string script = {};                  ///< the name of that state's script; may be empty
  std::string any = {};                     ///< the name of the script for all states; may be empty
  std::vector<std::string> arguments = {};  ///< for `any`
  bool forgets_failure = false;
  friend bool operator==(const NotifyState&, const NotifyState&) = default;
};
/// Start the scripts of each state that differs from the last one of this boot. Resources not listed are forgotten.
struct NotifyStates {
  std::vector<NotifyState> states;
  friend bool operator==(const NotifyStates&, const NotifyStates&) = default;
};

using ExecRequest =
    std::variant<ExecHello, RunAgent, CancelRun, AckResult, RunFenceAgent, WatchResource, UnwatchResource,
                 ForgetResource, RebootNow, QueryMetadata, DeriveNoticeKey, RelyOnSbd, ExamineReadiness, GateUnits,
                 AskForAddresses, AnnounceAddresses, RunTrackers, NotifyStates>;

// ---- execd -> duetd -------------------------------------------------------------------------------------------------

struct KeptRun {
  std::uint64_t run = 0;
  OpId op;
  ObjectId resource;
  Action action{};
  Duration interval{0};
  std::optional<OpOutcome> outcome;  ///< absent: still running
};
struct ExecWelcome {
  std::uint16_t major = 1;
  BootId boot;
  std::uint32_t duetd_start =
      0;                      ///< number of this connection of duetd in this boot: the start counter of its incarnation
  std::vector<KeptRun> runs;  ///< operations (not fence agents) that run or whose results were not acknowledged
  /// By which the hypervisor knows this machine: 36 characters in lower case; empty if there is none.
  std::string machine_uuid = {};
  bool examines_readiness = false;  ///< only duetd 0.6.0 reads it, and orders no examination without it
};
struct RunBegun {
  std::uint64_t run = 0;
};
struct RunEnded {
  std::uint64_t run = 0;
  OpOutcome outcome;
  std::string output;  ///< stdout of fence agents and meta-data, and stderr of a fence agent that failed; else empty
};
/// Something about a watched resource changed for the worse; a hint to monitor now, never a result by itself.
struct ResourceHint {
  ObjectId resource;
  Sentence what;  ///< "unit inactive", "address 10.0.0.1 removed", "link eth0 down"
  /// The one hint for the better: the resource has failed while the network of its address was missing, and that
  /// network is back.
  bool network_back = false;
};
/// The result of GateUnits, for the event log.
struct BootLinkRemoved {
  ObjectId resource;
  std::string link;  ///< its path
};
/// Why a question could not be sent. The numbers are on the wire.
enum class InterfaceFault : std::uint8_t { none, no_interface, no_carrier };
struct AddressHeard {
  static constexpr std::size_t machines_max = 4;

  ObjectId resource;
  Hearing hearing = Hearing::unsent;
  std::string detail;  ///< who has answered, or why the question could not be sent
  InterfaceFault link = InterfaceFault::none;
  std::vector<std::uint64_t> machines = {};  ///< the hardware addresses that have answered
};
struct AddressesHeard {
  std::uint64_t question = 0;
  std::vector<AddressHeard> addresses;
  std::vector<ResourceFault> ties = {};
};
/// Verdicts of trackers and failures of notify scripts, as values of node attributes. An empty one deletes.
struct ScriptReport {
  Attributes attributes;
};

/// A Fitness replaces the one before. It is sent when it changes, and every 2 s as a sign of life.
using ExecReply =
    std::variant<ExecWelcome, RunBegun, RunEnded, ResourceHint, Fitness, BootLinkRemoved, AddressesHeard, ScriptReport>;

}  // namespace duet
