// SPDX-License-Identifier: Apache-2.0
// See succession.hpp.
#include "core/node/members/succession.hpp"

#include "core/base/format.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

constexpr Duration handover_renewal = 250ms;
/// A node that has been without duetd for longer may have been taken for stopped.
constexpr Duration handover_gap_max = 60s;

/// An administrator may confirm a stopped node as down, and the peer then starts resources and commits alone. Only the
/// record of the peer's loss stays valid.
void keep_only_loss(Handover& handover) {
  handover.not_on_peer.clear();
  handover.instances.clear();
  handover.had_common_join = false;
  handover.peer_sbd.reset();
}

/// If the peer turns out to be lost, that happened at an unknown time between the two processes. This node's slots
/// could then coincide with the peer's, so they count from when the peer has made its first attempt at the latest (S5).
void allow_for_unseen_loss(Handover& handover, const FenceRace& race, Instant now) {
  Handover::Turn& turn = handover.turn;
  const bool knows_loss = turn.lost_at && !turn.seen_since_loss;
  if (knows_loss || now - handover.written <= race.delay * 2 / 5) return;  // within a slot's margin
  turn.lost_at = now + 4 * slot_length(race);
  turn.in_time_until = {};
  turn.seen_since_loss = false;
}

}  // namespace

void Succession::inherit(StateWriter& writer, Handover handover) {
  const auto other = config_.peer();
  if (!other || !config_.is_usable() || handover.author.boot != step_.incarnation().boot) return;
  peer_.note_meeting();
  // A join after the handover was made by a version that writes no handover, and resources may have moved meanwhile.
  const Incarnation& last_joined = state_.node(self()).incarnation;
  if (last_joined.boot != handover.author.boot || last_joined.start > handover.author.start) return;
  const NodeState& peer = state_.node(*other);
  if (peer.incarnation.boot != handover.peer_boot || peer.evidence) return;
  if (now() - handover.written > handover_gap_max) {
    if (!handover.machine_lost) return;
    keep_only_loss(handover);
  }
  has_inherited_ = true;
  writer.recall_peer(*other, handover);
  hardware_.remember(handover.peer_hardware);
  allow_for_unseen_loss(handover, turns_.race_against(*other), now());
  turns_.inherit(handover.turn);
  // The timeout for the peer's duetd restarts, because this node received nothing since the last process ended.
  peer_.daemon_left();
  peer_.set_machine_lost(handover.machine_lost);
  if (handover.had_common_join) peer_.note_common_join();
  if (handover.machine_lost && handover.turn.lost_at && *handover.turn.lost_at <= now()) {
    peer_.inherit_loss(*handover.turn.lost_at);
    step_.log(Level::notice, formatted("{} was lost {}s ago, before duetd restarted", name_of(*other),
                                       (now() - *handover.turn.lost_at) / 1s));
  }
}

/// If corosync has restarted too, this node starts alone, and the peer may be serving behind a network split. An
/// unblocked quorum must then lead to startup-fence-wait, and a lone start must leave the peer off (S4e).
void Succession::poll() {
  has_had_quorum_ = has_had_quorum_ || view_.is_quorate();
  if (has_inherited_ && !has_had_quorum_ && view_.waits_for_all() && peer_.saw_machine_loss()) peer_.end_absence();
}

bool Succession::may_hand_over(const NodeState& peer) const {
  // A process that ends by its own decision may have found its state wrong.
  if ((step_.is_stopped() && !step_.is_shutting_down()) || !config_.is_usable()) return false;
  // Fabric fencing allows no handover: the next duetd would not know that its node is cut off, and fence the peer.
  if (unfencer_.has_ports() || (!has_inherited_ && unfencing_.is_pending())) return false;
  const bool never_seen = peer.membership == Membership::absent && peer.unclean && !peer_.saw_machine_loss();
  return peer.in_ledger && !peer.evidence && !never_seen && !peer.incarnation.boot.get().empty();
}

std::optional<Handover> Succession::handover() {
  const auto other = config_.peer();
  if (!other || !may_hand_over(state_.node(*other))) return std::nullopt;
  const NodeState& peer = state_.node(*other);
  const bool is_absent = peer.membership == Membership::absent;
  Handover next;
  next.author = step_.incarnation();
  next.written = now() - now().since_origin() % handover_renewal;
  next.peer_boot = peer.incarnation.boot;
  next.turn = turns_.handover();
  if (!is_absent) next.turn.favoured.reset();  // a member may go on to a state that this process never sees
  next.machine_lost = is_absent && peer.unclean && !next.turn.seen_since_loss;
  next.had_common_join = peer_.had_common_join();
  next.peer_hardware = hardware_.known();
  if (next.machine_lost && !sbd_.saw_daemon_leave()) next.peer_sbd = peer.fitness.sbd;
  for (const auto& [id, resource] : state_.resources) {
    const auto here = resource.on.find(self());
    if (here != resource.on.end() && here->second.took_over) next.took_over.push_back(id);
  }
  if (step_.is_shutting_down()) {
    keep_only_loss(next);
    return next.machine_lost ? std::optional{next} : std::nullopt;
  }
  if (channel_.receives_snapshot()) return next;
  const std::set<ObjectId>& manual = left_alone(*other);
  for (const auto& [id, resource] : state_.resources) {
    const auto there = resource.on.find(*other);
    if (there == resource.on.end()) continue;
    if (is_absent ? there->second.sibling_ran : has_sibling(state_, resource, *other)) next.instances.push_back(id);
    if (there->second.may_run || manual.contains(id)) continue;
    if (is_absent || stays_down_if_lost(state_, resource, *other)) next.not_on_peer.push_back(id);
  }
  return next;
}

/// Resources that an administrator may start on either node. The next duetd may no longer see their maintenance (S11).
const std::set<ObjectId>& Succession::left_alone(NodeId other) {
  if (left_alone_) return *left_alone_;
  std::set<ObjectId>& found = left_alone_.emplace();
  for (const Primitive& primitive : config_.effective().primitives) {
    for (const NodeId node : {self(), other}) {
      if (is_left_alone(config_.effective(), config_.options(), primitive.id, node)) found.insert(primitive.id);
    }
  }
  return found;
}

}  // namespace duet::node
