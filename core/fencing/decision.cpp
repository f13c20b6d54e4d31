// SPDX-License-Identifier: Apache-2.0
// The decision has three parts: the vetoes, the current cause, and whether an attempt in progress continues.
#include "core/fencing/decision.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/schedule.hpp"
#include "core/model/config/fence_cover.hpp"

namespace duet {

namespace {

using Cause = std::optional<FenceRequest>;

/// The limit on startup fencings of one known boot of the peer. It ends a loop in which something powers the fenced
/// node on again, and still lets a node reboot while its peer is being repaired.
constexpr int lone_fencings_max = 3;

// ---- vetoes

FenceVeto veto_of_any_fencing(const FenceInputs& in) {
  if (in.self.receives_snapshot) return FenceVeto::receiving_snapshot;
  if (in.self.records_evidence) return FenceVeto::recording_evidence;
  return in.target.new_boot_spoke ? FenceVeto::peer_rebooted : FenceVeto::none;
}

FenceVeto veto_of_automatic_fencing(const FenceInputs& in) {
  if (in.cancelled) return FenceVeto::cancelled;
  // An attempt survives a new view, but not a pause.
  if (!in.self.fresh && !in.self.solo && (in.self.just_woke || !in.begun)) return FenceVeto::not_fresh;
  // An administrator's request does not turn into an automatic fencing that could not have begun.
  const bool has_begun = in.begun && in.begun->cause != CauseKind::administrator;
  if (in.self.starts_nothing && !has_begun) return FenceVeto::starts_nothing;
  return in.self.in_charge ? FenceVeto::none : FenceVeto::not_in_charge;
}

// ---- causes

FenceRequest request_for(const FenceInputs& in, CauseKind cause, Sentence why, Contest contest) {
  FenceRequest request{in.target.id, in.target.name, in.target.state.incarnation.boot, cause, std::move(why)};
  request.race = in.race;
  request.race.is_coordinator = in.self.is_coordinator;
  request.race.contest = contest;
  return request;
}

/// Returns the fencing that the scheduler demands for a failed stop, on-fail=fence or a request of the lock manager
/// DLM. These are the causes S4(b), (d) and (h) in docs/internals/invariants.md.
Cause demanded_cause(const FenceInputs& in) {
  if (in.demand == nullptr || in.target.state.evidence || !in.self.fresh) return std::nullopt;
  // If a stop has failed on both nodes, the node that failed first is normally being powered off by now. Otherwise the
  // two must not fence each other at the same moment (S5).
  FenceRequest request =
      request_for(in, in.demand->cause, in.demand->why, in.self.is_targeted ? Contest::both_failed : Contest::none);
  request.boot = in.demand->boot;
  // A power-off that the peer cancelled when the nodes rejoined may still hit this node for up to F_max (S5). The
  // peer's first message after that time ends the wait; a timer could end it during a new network split.
  const bool just_met = in.target.heard && *in.target.heard < in.self.group_changed_at + in.race.delay / 2;
  if (just_met && !in.self.is_targeted && !in.begun) return std::nullopt;
  return request;
}

/// Where the peer is, as far as causes (a), (c) and (e) depend on it.
enum class Whereabouts : std::uint8_t {
  member,        ///< the peer has sent its hello in this view
  before_hello,  ///< the peer is back in the group, but no hello has identified its boot yet
  daemon_gone,   ///< the peer's duetd has left, but its machine has not
  machine_back,  ///< the peer's machine was lost, and corosync sees it again
  machine_lost,
  never_seen,  ///< this process has not seen the peer, but the ledger lists one of its boots
  harmless,
};

Whereabouts whereabouts_of(const FenceTarget& target) {
  const NodeState& node = target.state;
  // Unreadable messages are no cause (SEC-CPG 4). The peer stays blocked until corosync loses its machine.
  if (!target.has_had_a_boot || node.evidence || target.blocked) return Whereabouts::harmless;
  if (node.membership != Membership::absent) return Whereabouts::member;
  if (target.in_group) return Whereabouts::before_hello;
  if (!node.unclean) return node.in_ledger ? Whereabouts::daemon_gone : Whereabouts::harmless;
  if (!target.loss_witnessed) return Whereabouts::never_seen;
  return target.in_ring && !mutant::active("M05") ? Whereabouts::machine_back : Whereabouts::machine_lost;
}

/// Whether the peer's duetd has missed its deadline to return. A later delivery of our own message rules out a stall.
bool stayed_away(const FenceInputs& in) {
  return in.target.absent_since && in.self.heard_itself &&
         *in.self.heard_itself >= *in.target.absent_since + limits::peer_silence;
}

/// A hello cannot arrive during a stall, so that time does not count.
bool withholds_hello(const FenceInputs& in) {
  const Instant since = std::max(in.self.group_changed_at, in.self.stalled_until);
  return in.self.awaits_hellos && !in.self.stream_stalled && in.now - since >= limits::peer_silence;
}

bool is_silent_member(const FenceInputs& in) {
  if (!in.target.heard || !in.target.in_group || !in.target.state.in_ledger) return false;
  const Duration patience = mutant::active("M15") ? 2s : limits::peer_silence;
  const bool stream_works = in.self.heard_itself && in.now - *in.self.heard_itself < 3 * limits::tick_interval;
  return stream_works && in.self.fresh && !in.self.solo &&
         in.now - std::max(*in.target.heard, in.self.stalled_until) >= patience;
}

/// Cause (c).
Cause silence(const FenceInputs& in, bool holds, const char* why) {
  if (!holds || in.target.in_maintenance) return std::nullopt;
  return request_for(in, CauseKind::silent, vouched(why), Contest::silence);
}

/// A peer in maintenance whose corosync is running may have had its duetd stopped on purpose.
bool is_excused_at_startup(const FenceTarget& target) {
  return target.in_maintenance && target.in_ring;
}

/// Cause (e).
Cause startup_cause(const FenceInputs& in) {
  const bool early = !in.self.quorate_since || in.now - *in.self.quorate_since < in.options.startup_fence_wait;
  if ((early && !mutant::active("M16")) || is_excused_at_startup(in.target)) return std::nullopt;
  if (in.target.is_being_asked) return std::nullopt;
  return request_for(in, CauseKind::startup, worded("peer has not been seen by the cluster"), Contest::silence);
}

/// Cause (a). It also holds for a node in maintenance.
Cause lost_cause(const FenceInputs& in) {
  return request_for(in, CauseKind::lost, vouched(in.target.state.why), Contest::loss);
}

Cause membership_cause(const FenceInputs& in) {
  switch (whereabouts_of(in.target)) {
    case Whereabouts::member:
      return silence(in, is_silent_member(in), "its duetd has been silent for 30s");
    case Whereabouts::before_hello:
      return silence(in, withholds_hello(in), "its duetd is a cluster member but has sent nothing for 30s");
    case Whereabouts::daemon_gone:
      return silence(in, stayed_away(in), "its duetd did not come back within 30s");
    case Whereabouts::machine_back:
      return silence(in, stayed_away(in) && in.self.fresh, "its machine is back, but its duetd is not running");
    case Whereabouts::machine_lost:
      return lost_cause(in);
    case Whereabouts::never_seen:
      return startup_cause(in);
    case Whereabouts::harmless:
      break;
  }
  return std::nullopt;
}

Cause current_cause(const FenceInputs& in) {
  if (in.reported_off) return in.reported_off;  // checked first: fencing a machine that is off needs no delay
  if (Cause demanded = demanded_cause(in)) return demanded;
  return membership_cause(in);
}

// ---- whether an attempt continues

/// During a stall the peer's duetd may have returned unnoticed, so silence alone starts no attempt or retry (S4).
bool silence_is_unproven(const FenceInputs& in, const Cause& cause) {
  const Cause& next = in.begun ? in.begun : cause;
  const bool only_silence = next && next->cause == CauseKind::silent && (!cause || cause->cause == CauseKind::silent);
  return in.self.stream_stalled && only_silence && (!in.begun || in.backs_off);
}

/// The target may leave the group cleanly because it is being powered off. That does not remove the cause.
bool attempt_continues(const FenceInputs& in, const Cause& cause) {
  if (!in.begun || in.target.in_group || in.target.state.evidence) return false;
  if (in.begun->target != in.target.id || in.begun->boot != in.target.state.incarnation.boot) return false;
  // The administrator's request has been answered by now, so only another cause can continue the fencing.
  if (in.begun->cause == CauseKind::administrator) return false;
  // A loss is over when corosync has the machine again. Its duetd then gets the usual time to return.
  if (in.begun->cause == CauseKind::lost && whereabouts_of(in.target) == Whereabouts::machine_back) return false;
  // Once the machine is lost, its duetd can no longer be observed, so the loss replaces silence as the cause.
  return in.begun->cause != CauseKind::silent || !cause || cause->cause != CauseKind::lost;
}

/// A lost peer times its own fencing slots from the loss, so this node must too, whatever the original cause (S5).
FenceRequest continued_attempt(const FenceInputs& in) {
  FenceRequest request = *in.begun;
  if (whereabouts_of(in.target) == Whereabouts::machine_lost && !mutant::active("TM9")) {
    request.race = lost_cause(in)->race;
  }
  return request;
}

}  // namespace

bool may_fence_automatically(const ClusterConfig& config, const ClusterOptions& options, bool quorate) {
  return options.stonith_enabled && (quorate || mutant::active("M16")) && !options.maintenance_mode &&
         !config.primitives.empty();
}

FenceDecision decide_fencing(const FenceInputs& in) {
  if (const FenceVeto veto = veto_of_any_fencing(in); veto != FenceVeto::none) return {std::nullopt, veto};
  if (in.ordered) {
    FenceRequest request =
        request_for(in, CauseKind::administrator, worded("an administrator asked for it"), Contest::none);
    request.action = *in.ordered;
    return {std::move(request)};
  }
  if (const FenceVeto veto = veto_of_automatic_fencing(in); veto != FenceVeto::none) return {std::nullopt, veto};
  Cause cause = current_cause(in);
  if (silence_is_unproven(in, cause)) return {std::nullopt, FenceVeto::stream_stalled};
  if (attempt_continues(in, cause)) return {continued_attempt(in)};
  if (!cause) return {};
  // A stall hides how long the peer has been alone, so a node that may lose the race waits (S5).
  if (!in.begun && in.self.stream_stalled && lets_peer_go_first(cause->race, in.now)) {
    return {std::nullopt, FenceVeto::stream_stalled};
  }
  // During a lasting network split, a rebooted peer would also start alone, and would fence this node.
  const bool stays_off = in.lone_start && cause->cause == CauseKind::startup && !in.target.in_ring;
  cause->action = stays_off && !mutant::active("PM33") ? FenceAction::off : in.options.stonith_action;
  return {std::move(cause)};
}

std::optional<Instant> startup_fencing_at(const FenceInputs& in) {
  if (whereabouts_of(in.target) != Whereabouts::never_seen || is_excused_at_startup(in.target)) return std::nullopt;
  if (!in.self.quorate_since || veto_of_automatic_fencing(in) != FenceVeto::none) return std::nullopt;
  const Instant due = *in.self.quorate_since + in.options.startup_fence_wait;
  return in.now < due ? std::optional{due} : std::nullopt;
}

std::string lone_start_obstacle(const FenceInputs& in, const ClusterConfig& config, const ClusterState& state,
                                NodeId self) {
  const Node* own = config.node(self);
  const Node* peer = config.node(in.target.id);
  if (own == nullptr || peer == nullptr || in.self.starts_nothing) return "this node cannot start resources";
  if (!in.options.stonith_enabled) return "fencing is disabled";
  if (!node_covered(config, *peer, state)) return "no fence device covers " + peer->name;
  if (in.cancelled) return "the fencing was cancelled";
  if (in.options.maintenance_mode || in.target.in_maintenance || node_options(*own).maintenance) {
    return "the cluster or a node is in maintenance";
  }
  if (node_options(*own).standby) return "this node is in standby";
  if (config.primitives.empty() || in.options.stop_all_resources) return "there is nothing to start";
  const auto earlier = std::ranges::count_if(state.fencing, [&](const FenceEvent& event) {
    return event.cause == CauseKind::startup && event.outcome == FenceOutcome::succeeded && event.target == peer->id &&
           event.boot == in.target.state.incarnation.boot;
  });
  if (earlier < lone_fencings_max) return {};
  return peer->name + " has been fenced at " + std::to_string(earlier) + " starts without joining in between";
}

}  // namespace duet
