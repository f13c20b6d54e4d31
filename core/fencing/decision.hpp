// SPDX-License-Identifier: Apache-2.0
// Decides whether this node must fence its peer now. Only the causes that invariant S4 lists are accepted.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/fencing/request.hpp"
#include "core/model/plan.hpp"

namespace duet {

/// What this node knows of the peer.
struct FenceTarget {
  NodeId id;
  std::string name;
  const NodeState& state;
  bool has_had_a_boot = false;  ///< a boot of the peer was seen, or an unknown boot is assumed to have joined
  bool in_group = false;        ///< its duetd is a member
  bool in_ring = false;         ///< corosync sees its machine
  bool blocked = false;         ///< its messages cannot be read
  bool in_maintenance = false;  ///< its duetd may be stopped on purpose
  bool new_boot_spoke = false;  ///< a hello has arrived from a boot other than the one in `state`
  bool loss_witnessed = false;  ///< this process saw corosync lose its machine
  bool is_being_asked = false;  ///< whether its clean leave still holds, and the answer may come in a moment
  std::optional<Instant> heard = {};
  std::optional<Instant> absent_since = {};  ///< since when the peer's absent duetd could have returned
};

/// The condition of this node, and of its connection to the group.
struct FenceObserver {
  bool receives_snapshot = false;
  bool awaits_hellos = false;
  bool solo = false;
  bool records_evidence = false;  ///< evidence against the peer is being written
  bool fresh = false;             ///< our own heartbeat has been delivered since the last pause or new view
  bool just_woke = false;         ///< this step follows a pause
  bool stream_stalled = false;    ///< corosync does not even deliver our own heartbeats
  bool starts_nothing = false;    ///< corosync is unsafe, the store is corrupt, or the configuration has forked
  bool in_charge = false;         ///< may_fence_automatically()
  bool is_coordinator = false;
  bool is_targeted = false;  ///< a failure on this node may cause the peer to fence it
  std::optional<Instant> heard_itself = {};
  Instant stalled_until = {};  ///< the end of the last stall
  Instant group_changed_at = {};
  std::optional<Instant> quorate_since = {};
};

struct FenceInputs {
  Instant now;
  const ClusterOptions& options;
  FenceTarget target;
  FenceObserver self;
  FenceRace race;
  std::optional<FenceAction> ordered = {};        ///< an administrator's request to fence the current boot
  bool cancelled = false;                         ///< an administrator has cancelled the fencing of that boot
  std::optional<FenceRequest> reported_off = {};  ///< cause (g): the fence device reports the target as off
  const FenceDemand* demand = nullptr;            ///< the fencing that the scheduler demands, if any
  std::optional<FenceRequest> begun = {};         ///< Fencer::begun()
  bool backs_off = false;                         ///< Fencer::backs_off()
  bool lone_start = false;                        ///< the cluster property lone-start
};

/// What forbids a fencing, whether or not there is a cause.
enum class FenceVeto : std::uint8_t {
  none,
  receiving_snapshot,
  recording_evidence,
  peer_rebooted,  ///< a cause from the peer's previous boot no longer applies (S8)
  // An administrator's fencing request overrides the vetoes below.
  cancelled,
  not_fresh,       ///< the target may be back and active
  starts_nothing,  ///< this node could not take over the services; after a fork an administrator chooses (S3d)
  not_in_charge,
  stream_stalled,
};

struct FenceDecision {
  std::optional<FenceRequest> request;  ///< empty if there is a veto, or no cause
  FenceVeto veto = FenceVeto::none;
};

[[nodiscard]] bool may_fence_automatically(const ClusterConfig& config, const ClusterOptions& options, bool quorate);

/// Level-triggered: a cause that has gone cancels its request (S4).
[[nodiscard]] FenceDecision decide_fencing(const FenceInputs& inputs);

/// When cause (e) will arise if nothing changes; empty if it will not, or has arisen.
[[nodiscard]] std::optional<Instant> startup_fencing_at(const FenceInputs& inputs);

/// Why this node must keep waiting for quorum although lone-start is set; empty if it may start alone.
[[nodiscard]] std::string lone_start_obstacle(const FenceInputs& inputs, const ClusterConfig& config,
                                              const ClusterState& state, NodeId self);

}  // namespace duet
