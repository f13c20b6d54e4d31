// SPDX-License-Identifier: Apache-2.0
// See stateless_takeover.hpp. Both nodes of a split run this, so the node that had the service asks too before it
// starts an address again.
#include "core/node/resources/stateless_takeover.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/service_check.hpp"
#include "core/node/base/heartbeat.hpp"

namespace duet::node {

namespace {

constexpr std::size_t places_max = 4;

bool is_assumed_down(const NodeState& node) {
  return node.evidence && node.evidence->kind == EvidenceKind::fencing_disabled;
}

}  // namespace

void StatelessTakeover::learn_configuration(NodeId peer) {
  const ClusterConfig& config = config_.effective();
  Known& known = known_.emplace(Known{unfenced_services(config), stateless_clones(config), {}, {}, {}});
  std::vector<ObjectId> waivable = known.clones;
  for (const UnfencedService& service : known.services) {
    if (service.is_marked) waivable.append_range(service.members);
    for (const ObjectId& id : service.members) {
      if (config_.primitive(id)->agent.address_parameter() != nullptr) known.addresses.insert(id);
    }
    for (const ObjectId& id : service.is_harmless_twice ? service.addresses : std::vector<ObjectId>{}) {
      FloatingAddress place = floating_address(*config_.primitive(id));
      if (known.places.size() < places_max && !std::ranges::contains(known.places, place.nic, &FloatingAddress::nic))
        known.places.push_back(std::move(place));
    }
  }
  std::erase_if(waivable, [this](const ObjectId& id) { return !config_.primitive(id)->agent.may_be_unit(); });
  if (!waivable.empty()) known.units = {survey_subjects(config, {}), std::move(waivable)};
  // A resource may have left its service.
  for (const auto& [id, resource] : state_.resources) {
    if (resource.on.contains(peer)) set_waiver(id, peer, Hearing::none, false);
  }
  if (known.services.empty()) rehearsal_.forget();
}

void StatelessTakeover::poll() {
  const auto peer = config_.peer();
  if (!peer || channel_.receives_snapshot()) return;
  if (!known_) learn_configuration(*peer);
  if (known_->services.empty()) return;
  const Peer was = std::exchange(peer_is_, where_is(*peer));
  const bool is_missed = peer_is_ > Peer::late && peer_is_ < Peer::down;
  if (is_missed || plan_status_.is_outdated()) {
    for (const ObjectId& id : known_->addresses) {
      if (is_missed || state_.resources.at(id).is_taken_over()) unannounced_.insert(id);
    }
  }
  if (peer_is_ == Peer::present || peer_is_ == Peer::down) {
    questions_.forget_all();
    life_.forget();
  } else {
    if (was == Peer::present &&
        std::ranges::none_of(state_.resources, [](const auto& one) { return one.second.is_taken_over(); }))
      witness_.forget();
    ask(*peer);
  }
  if (peer_is_ > Peer::late) {
    follow_split();
    rehearsal_.forget();
  }
  if (!executor_.is_connected()) return;
  if (!is_missed) announce(*peer);
  if (peer_is_ == Peer::present && state_.joined().size() == 2) rehearsal_.poll(known_->services, *peer);
}

void StatelessTakeover::heard(const AddressesHeard& reply) {
  questions_.heard(reply);
  witness_.heard(reply);
  rehearsal_.heard(reply);
}

StatelessTakeover::Peer StatelessTakeover::where_is(NodeId peer) {
  const NodeState& node = state_.node(peer);
  const bool is_proven = node.evidence && !is_assumed_down(node);
  if (std::exchange(was_proven_, is_proven) != is_proven || node.membership != Membership::absent) {
    // A slow device confirms a power-off so late that the next boot may be serving.
    const std::optional<Instant> sent = peer_.take_power_off();
    absent_since_ = is_proven && node.evidence->kind == EvidenceKind::fenced ? sent : std::nullopt;
    if (is_proven) questions_.forget_answers();
  }
  if (node.membership != Membership::absent) {
    peer_.note_meeting();
    const auto heard = peer_.last_heard(peer);
    if (!heard || node.membership != Membership::joined) return Peer::present;
    if (now() < *heard + heartbeat_overdue) step_.wake_at(*heard + heartbeat_overdue);
    return now() < *heard + heartbeat_overdue ? Peer::present : Peer::late;
  }
  absent_since_ = absent_since_.value_or(now());
  if (!node.in_ledger || is_proven) {
    // Evidence from an earlier duetd can be of any age, and a boot that has never joined may have started alone.
    const bool is_new = is_proven && peer_.last_heard(peer) && !has_waited(view_.transport().gives_up_after);
    return is_new ? Peer::down : Peer::long_down;
  }
  if (node.evidence) return Peer::assumed;
  if (!view_.in_group(self()) || !view_.knows_machines()) return Peer::doubtful;
  if (node.unclean && peer_.saw_machine_loss() && peer_.had_common_join() && !view_.waits_for_all())
    return view_.may_decide() ? Peer::lost : Peer::doubtful;
  const bool has_lost_vote = peer_.has_met() && !view_.is_quorate() && !view_.waits_for_all();
  if (has_lost_vote || filter_.blocked().contains(peer)) return Peer::doubtful;
  if (node.unclean && !view_.sees(peer)) return Peer::unseen;
  // corosync has its machine. With a fence device, it would be fenced after this time.
  return !can_fencing_come(peer) && has_waited(limits::peer_silence) ? Peer::unseen : Peer::doubtful;
}

bool StatelessTakeover::has_waited(Duration time) {
  if (now() < *absent_since_ + time) step_.wake_at(*absent_since_ + time);
  return now() >= *absent_since_ + time;
}

bool StatelessTakeover::can_fencing_come(NodeId peer) const {
  const ClusterConfig& config = config_.effective();
  if (!config_.may_fence(view_.is_quorate()) || !node_covered(config, *config.node(peer), state_)) return false;
  const auto progress = fencer_.progress(now());
  return !progress || !progress->has_failed;
}

bool StatelessTakeover::could_peer_take(const ObjectId& address) const {
  return known_ && peer_is_ > Peer::late && known_->addresses.contains(address);
}

void StatelessTakeover::ask(NodeId peer) {
  std::vector<ObjectId> wanted;
  bool watches_units = false;  // also while they run, because a restart follows a failure at once
  const bool goes_on = peer_is_ == Peer::lost || peer_is_ == Peer::unseen;
  for (const UnfencedService& service : known_->services) {
    if (peer_is_ == Peer::long_down && !service.is_marked) continue;
    const bool asks = peer_is_ == Peer::late || follow_absence(service, peer);
    watches_units = watches_units || (goes_on && has_claimed_unit(service.members, peer));
    for (const ObjectId& id : service.addresses) {
      if (runs_here(id)) {
        questions_.forget(id);
      } else if (asks) {
        wanted.push_back(id);
      }
    }
  }
  if (peer_is_ != Peer::late) follow_clones(peer);
  watches_units = watches_units || (goes_on && has_claimed_unit(known_->clones, peer));
  questions_.does_peer_answer() ? life_.ask(peer) : life_.forget();
  if (!executor_.is_connected()) return;
  if (!wanted.empty() || watches_units) questions_.ask(wanted, known_->units);
  if (peer_is_ != Peer::long_down) witness_.ask(known_->places);
}

bool StatelessTakeover::runs_here(const ObjectId& id) const {
  const ResourceOnNode& on = *state_.find(id, self());
  return on.activity == Activity::running && !on.needs_stop;
}

bool StatelessTakeover::is_in_standby() const {
  return node_options(*config_.effective().node(self())).standby;
}

Hearing StatelessTakeover::hearing_of(const UnfencedService& service, NodeId peer, std::set<ObjectId>& held_back) {
  // A frozen node's kernel still answers.
  const bool ignores_peer =
      !view_.sees(peer) && life_.is_silent(peer) && (!can_fencing_come(peer) || mutant::active("ST5"));
  const bool is_first = peer_is_ == Peer::unseen && !has_begun(service.members) && !mutant::active("ST2");
  // Even if no address is asked for, a peer that is there gets the time to join.
  Hearing hearing = is_first && !has_waited(view_.transport().gives_up_after) ? Hearing::asking : Hearing::silent;
  bool is_out_of_reach = false;
  for (const ObjectId& id : service.addresses) {
    if (runs_here(id)) continue;
    AddressQuestions::Verdict verdict = questions_.verdict_on(id, {ignores_peer, is_first});
    if (verdict.link == InterfaceFault::no_interface && std::ranges::contains(service.late_addresses, id)) {
      held_back.insert(id);
      continue;
    }
    if (verdict.link == InterfaceFault::no_carrier && ignores_carrier(*config_.primitive(id))) continue;
    if (verdict.hearing == Hearing::silent && yields_to(peer, id)) verdict.hearing = Hearing::asking;
    is_out_of_reach = is_out_of_reach || verdict.link != InterfaceFault::none || verdict.is_peer;
    hearing = std::max(hearing, verdict.hearing);
  }
  // The peer cannot start the whole service while this node keeps a part of it.
  const auto may_run_here = [this](const ObjectId& id) { return state_.find(id, self())->may_run.has_value(); };
  if (is_out_of_reach && std::ranges::any_of(service.members, may_run_here)) return Hearing::given_up;
  if (!questions_.has_looked_for_ties() && has_claimed_unit(service.members, peer))
    hearing = std::max(hearing, Hearing::asking);
  return mutant::active("ST1") ? Hearing::silent : hearing;
}

bool StatelessTakeover::follow_absence(const UnfencedService& service, NodeId peer) {
  std::set<ObjectId> held_back;
  const Hearing hearing = hearing_of(service, peer, held_back);
  const bool waivable = service.is_marked && may_waive(service.members, peer);
  // Until then the service counts as being on the lost node, so that nothing makes room for it here.
  const bool is_free = waivable && (hearing == Hearing::silent || has_begun(service.members));
  bool wants_start = false;
  for (const ObjectId& id : service.members) {
    const ResourceOnNode& here = *state_.find(id, self());
    const bool is_claimed = state_.find(id, peer)->may_run.has_value();
    // A duetd that has started alone leaves no handover, so the next one marks what it finds.
    if (peer_is_ == Peer::unseen && waivable && is_claimed && here.may_run && !here.took_over)
      writer_.mark_taken_over(id, self());
    // Without a claim a waiver only has the start marked as a takeover.
    const bool was_on_peer = peer_is_ == Peer::assumed && service.is_harmless_twice && view_.may_decide() &&
                             (here.took_over || state_.resources.at(id).last_node != self());
    const bool stays = is_claimed && !waivable;
    const Hearing own = held_back.contains(id) ? std::max(hearing, Hearing::unsent) : hearing;
    set_waiver(id, peer, stays && hearing != Hearing::given_up ? Hearing::none : own,
               is_claimed ? is_free : was_on_peer);
    wants_start = wants_start || (!runs_here(id) && (!stays || here.may_run));
  }
  return wants_start && !is_in_standby();
}

/// An instance excludes nothing, so it waits for no address.
void StatelessTakeover::follow_clones(NodeId peer) {
  for (const ObjectId& id : known_->clones) {
    const bool is_examined = questions_.has_looked_for_ties() || !has_claimed_unit({id}, peer);
    set_waiver(id, peer, Hearing::none, is_examined && may_waive({id}, peer));
  }
}

void StatelessTakeover::set_waiver(const ObjectId& id, NodeId peer, Hearing hearing, bool waived) {
  if (writer_.set_waiver(id, peer, hearing, waived)) step_.status_changed();
}

bool StatelessTakeover::may_waive(const std::vector<ObjectId>& members, NodeId peer) const {
  if (peer_is_ != Peer::lost && peer_is_ != Peer::unseen) return false;
  if (std::ranges::any_of(members, [this](const ObjectId& id) { return questions_.is_tied(id); })) return false;
  const bool is_back = peer_is_ == Peer::lost && view_.sees(peer) &&
                       (can_fencing_come(peer) || now() < peer_.absent_since().value_or(now()) + limits::peer_silence);
  const bool holds_back = is_back || config_.fencing_is_cancelled(peer) || is_in_standby();
  if (holds_back && !has_begun(members)) return false;
  // The peer may have committed what is only prepared here, and knows no emergency change of this node.
  const auto allows = [&](const ClusterConfig& config) {
    return !is_partly_left_alone(config, cluster_options(config), members);
  };
  if (!allows(config_.effective()) || !allows(config_.committed())) return false;
  if (!state_.prepared) return true;
  const ClusterConfig& next = state_.prepared->entry.config;
  const bool is_unchanged = std::ranges::contains(stateless_services(next), members, &StatelessService::members) ||
                            std::ranges::contains(stateless_clones(next), members.front());
  return is_unchanged && allows(next);
}

bool StatelessTakeover::has_claimed_unit(const std::vector<ObjectId>& members, NodeId peer) const {
  return std::ranges::any_of(members, [&](const ObjectId& id) {
    return state_.find(id, peer)->may_run && std::ranges::contains(known_->units.wanted, id);
  });
}

bool StatelessTakeover::has_begun(const std::vector<ObjectId>& members) const {
  return std::ranges::any_of(members, [&](const ObjectId& id) { return state_.find(id, self())->took_over; });
}

/// If a split finds an address on neither node, as during a move, both would hear silence at the same moment. So the
/// node that had it last lets the other one go first.
bool StatelessTakeover::yields_to(NodeId peer, const ObjectId& address) {
  const auto last = state_.resources.at(address).last_node;
  if ((last ? *last == peer : self() < peer) || (peer_is_ != Peer::lost && peer_is_ != Peer::assumed)) return false;
  return !has_waited(view_.transport().gives_up_after);
}

/// The next hello carries the record. If a join is cut short, the second one must come to the same result.
void StatelessTakeover::follow_split() {
  const auto is_open = [](const auto& one) { return one.second.is_taken_over(); };
  const bool was_alone = state_.node(self()).split.started_alone && std::ranges::any_of(state_.resources, is_open);
  const bool is_alone = peer_is_ < Peer::down && (was_alone || !peer_.had_common_join());
  if (writer_.set_split(self(), {is_alone, witness_.has_heard_others()})) step_.status_changed();
}

/// Once the peer is known not to have an address, whichever node took it over.
void StatelessTakeover::announce(NodeId peer) {
  std::vector<FloatingAddress> due;
  std::erase_if(unannounced_, [&](const ObjectId& id) {
    const ResourceOnNode* here = state_.find(id, self());
    if (here == nullptr) return true;
    const ResourceOnNode& there = *state_.find(id, peer);
    if (!here->probed || here->pending) return false;
    if (!runs_here(id)) return true;
    if (there.may_run || (!there.probed && !state_.node(peer).evidence)) return false;
    due.push_back(floating_address(*config_.primitive(id)));
    return true;
  });
  if (!due.empty()) step_.execute(AnnounceAddresses{std::move(due)});
}

}  // namespace duet::node
