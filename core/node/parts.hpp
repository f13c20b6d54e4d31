// SPDX-License-Identifier: Apache-2.0
// All components of a node, in the order of their construction. Each uses only those above it.
#pragma once

#include "core/node/config/abandoned_stops.hpp"
#include "core/node/config/attributes.hpp"
#include "core/node/config/dampening.hpp"
#include "core/node/config/large_proposals.hpp"
#include "core/node/config/lifetimes.hpp"
#include "core/node/config/provisional_standby.hpp"
#include "core/node/config/unconfirmed.hpp"
#include "core/node/fencing/overdue_peer.hpp"
#include "core/node/fencing/power_inquiry.hpp"
#include "core/node/members/fencing.hpp"
#include "core/node/members/host_turn.hpp"
#include "core/node/members/lone_start.hpp"
#include "core/node/members/own_fitness.hpp"
#include "core/node/members/succession.hpp"
#include "core/node/requests.hpp"
#include "core/node/resources/failback_timers.hpp"
#include "core/node/resources/failure_expiry.hpp"
#include "core/node/resources/monitor_scheduler.hpp"
#include "core/node/resources/operations.hpp"
#include "core/node/resources/orders.hpp"
#include "core/node/resources/role_flaps.hpp"
#include "core/node/resources/script_orders.hpp"
#include "core/node/resources/start_retries.hpp"
#include "core/node/resources/stateless_takeover.hpp"
#include "core/node/resources/unit_gates.hpp"
#include "core/node/stream.hpp"

namespace duet::node {

/// What this node may trust: messages, corosync, its own knowledge.
struct BaseParts {
  Services& services;
  MessageFilter filter{services};
  TransportGuard transport{services};
  LearntDelay delay{services};
  Planner planner{services, transport, delay};
  Heartbeat heartbeat{services, planner};
  FenceTurns turns{services, planner, heartbeat, delay};
  SelfFence self_fence{services};
  SoloWatch solo{services};
  ForkRecord fork{services};
};

/// The configuration and its changes, and the attributes that agents write.
struct ConfigParts {
  Services& services;
  StateWriter& writer;
  LocalResources resources{services};
  FailedStopLedger failed_stops{services};
  RequestTable requests{services};
  ProposalAssembler assembler{services};
  OverrideCommitter overrides{services, writer, requests};
  ConfigReplicator commits{services, requests, overrides, failed_stops};
  ProvisionalStandby standby{services, requests};
  ConstraintLifetimes lifetimes{services, requests};
  TrialRollback rollback{services, requests};
  AbandonedStops abandoned{services, requests};
  AttributeStore attributes{services};
  Dampening dampening{services};
};

/// Evidence and fence devices.
struct FencingParts {
  Services& services;
  StateWriter& writer;
  BaseParts& base;
  ConfigParts& config;
  FencingCauses causes{services, base.planner};
  ManualFencing manual{services, base.delay};
  FenceHistory history{services, writer, config.requests, manual};
  EvidenceLog evidence{services, writer, base.fork, base.turns, config.commits, causes, history};
  AgentCatalog agents{services};
  SbdGuard sbd{services};
  DlmRequests dlm{services, base.heartbeat, base.turns};
  RefutedDevices refuted{services, base.heartbeat};
  KnownHosts hosts{services};
  PlugCheck plugs{services, base.heartbeat, refuted, hosts};
  DeviceMonitor devices{services, agents, refuted, plugs, hosts};
  UnfenceController unfencing{services, base.planner, base.heartbeat, base.self_fence, manual, agents, devices};
  PowerStateCheck power{services, base.heartbeat, evidence, refuted};
  OverduePeerCheck overdue{services, base.heartbeat, power};
  DeviceTester trials{services, config.requests, refuted, devices};
  PowerInquiry inquiry{services, hosts};
};

/// Operations of resources.
struct ResourceParts {
  Services& services;
  StateWriter& writer;
  BaseParts& base;
  ConfigParts& config;
  FencingParts& fencing;
  RetryTimers retries{services};
  SoftwareProbes software{services};
  FailureExpiry expiry{services};
  StartRetries start_retries{services, base.planner, base.heartbeat};
  FailbackTimers failbacks{services, base.planner};
  RoleFlaps flaps{services};
  IncidentLog incidents{services, base.heartbeat};
  OrderDispatcher orders{services, base.filter, base.planner, base.heartbeat, retries, incidents};
  OperationRunner operations{services, base.heartbeat, config.failed_stops, fencing.unfencing, fencing.sbd,
                             retries,  software};
  CarrierLoss carrier{services, base.heartbeat};
  ScriptOrders scripts{services, config.attributes};
  StatelessTakeover stateless{services, writer, base.filter};
  MonitorScheduler monitors{services, config.resources, base.planner, software, carrier, stateless};
  UnitGates unit_gates{services};
};

/// Nodes that join, leave or are lost, and what depends on that.
struct MemberParts {
  Services& services;
  BaseParts& base;
  ConfigParts& config;
  FencingParts& fencing;
  OwnReadiness readiness{services};
  OwnFitness fitness{services, base.heartbeat, fencing.devices, fencing.sbd, readiness, fencing.dlm};
  ShutdownProtocol shutdown{services, base.heartbeat, config.resources, config.attributes, fencing.evidence};
  JoinReporter reporter{services, config.failed_stops, fencing.causes};
  SnapshotTransfer snapshots{services, config.failed_stops, config.commits, config.resources};
  JoinProtocol join{services,       base.heartbeat,   base.turns, base.self_fence, config.commits, fencing.causes,
                    fencing.manual, fencing.evidence, shutdown,   reporter,        snapshots};
  MembershipChanges changes{services,        base.filter,      base.heartbeat, base.turns,
                            config.requests, fencing.evidence, shutdown,       join};
  LeaveInquiry leave_inquiry{services, fencing.evidence};
  FenceFacts fence_facts{services,       base.filter,      base.transport, base.planner, base.heartbeat, base.turns,
                         fencing.manual, fencing.evidence, fencing.power,  join,         leave_inquiry};
  CommonHostCheck common_host{services};
  FenceController fence_controller{services,    fencing.history, fencing.evidence, fencing.devices, common_host,
                                   fencing.sbd, fence_facts,     base.delay,       fencing.hosts};
  HostTurn host_turn{services, base.planner, base.heartbeat, base.turns, fencing.manual};
  Succession succession{services, base.turns, fencing.sbd, fencing.unfencing};
  LoneStart lone_start{services, fence_facts};
  EmergencyCommands emergency{services, fencing.evidence, fence_facts};
};

/// The shared state changes on these occasions only.
///
/// NodeCore passes the writer along with
///   - a delivered message, which includes the snapshot of a join;
///   - a change of view, which includes a lost connection to corosync and a blocked peer;
///   - the start of the process: the store is loaded, the own boot becomes known, and the handover is taken.
///
/// Four components keep the writer, for what a node learns while it has no peer to agree with:
///   - EvidenceLog: evidence has become durable, or the disk has taken too long;
///   - OverrideCommitter: an emergency override has ended a maintenance;
///   - FenceHistory: a fencing has ended while there is no stream;
///   - StatelessTakeover: what it waives and whom it hears, while the peer is absent.
struct Parts {
  Parts(NodeIdentity identity, const StoreImage& stored, std::vector<ClusterEvent> events, StreamReceiver::Route apply)
      : services{state, std::move(identity), stored, std::move(events)}, route{std::move(apply)} {}

  ClusterState state;
  Services services;
  StateWriter writer{state, [this] { services.plan_status.invalidate(); }};
  StreamReceiver::Route route;
  BaseParts base{services};
  ConfigParts config{services, writer};
  FencingParts fencing{services, writer, base, config};
  ResourceParts resources{services, writer, base, config, fencing};
  MemberParts members{services, base, config, fencing};
  StreamReceiver receiver{services,      base.filter,       base.heartbeat, base.solo,       config.commits,
                          fencing.power, members.snapshots, members.join,   members.changes, route};
  RequestHandler handler{services,       config.requests, config.overrides, config.commits,   config.resources,
                         fencing.manual, fencing.trials,  fencing.history,  members.emergency};
};

}  // namespace duet::node
