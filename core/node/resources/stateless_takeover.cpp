// SPDX-License-Identifier: Apache-2.0
// See stateless_takeover.hpp. Both nodes of a split run this, so the node that had the service asks too before it
// starts an address again.
#include "core/node/resources/stateless_takeover.hpp"

#include <algorithm>
#include <iterator>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/node/base/heartbeat.hpp"

namespace duet::node {

namespace {

constexpr Duration silence_counts = 1s;    ///< after the reply
constexpr Duration question_expires = 2s;  ///< a later reply may be about the past
constexpr Duration quick_pause = 250ms;    ///< between questions, while a start may be near
constexpr Duration slow_pause = 750ms;     ///< a split can last for days, and each question is a broadcast
constexpr Duration quick_while_silent = 10s;

const char* hearing_word(Hearing hearing) {
  return hearing == Hearing::silent ? "silent" : hearing == Hearing::answered ? "answered" : "unsent";
}

SurveyResources units_of_services(const ClusterConfig& config, const std::vector<StatelessService>& services) {
  SurveyResources units;
  for (const StatelessService& service : services) {
    std::ranges::copy_if(service.members, std::back_inserter(units.wanted),
                         [&](const ObjectId& id) { return config.primitive(id)->agent.may_be_unit(); });
  }
  if (!units.wanted.empty()) units.subjects = survey_subjects(config, {});
  return units;
}

}  // namespace

void StatelessTakeover::poll() {
  if (!services_) {
    services_ = stateless_services(config_.effective());
    units_ = units_of_services(config_.effective(), *services_);
  }
  const auto peer = config_.peer();
  if (!peer || services_->empty() || channel_.receives_snapshot()) return;
  const NodeState& other = state_.node(*peer);
  const bool is_absent = other.membership == Membership::absent && other.in_ledger && !other.evidence;
  const bool is_late = !is_absent && is_overdue(*peer);
  if (!is_absent && !is_late) {
    heard_.clear();
    ties_.reset();
  }
  std::vector<FloatingAddress> wanted;
  bool watches_units = false;  // also while they run, because a restart follows a failure at once
  for (const StatelessService& service : *services_) {
    const bool asks = is_absent ? follow_absence(service, *peer) : is_late;
    watches_units = watches_units || (is_absent && other.unclean && has_claimed_unit(service, *peer));
    for (const ObjectId& id : service.addresses) {
      if (is_absent || state_.resources.at(id).is_taken_over()) unannounced_.insert(id);
      if (runs_here(id)) {
        heard_.erase(id);
      } else if (asks) {
        wanted.push_back(address_of(id));
      }
    }
  }
  if (!executor_.is_connected()) return;
  if (!wanted.empty() || watches_units) ask(std::move(wanted));
  if (!is_absent) announce(*peer);
}

bool StatelessTakeover::runs_here(const ObjectId& id) const {
  const ResourceOnNode& on = *state_.find(id, self());
  return on.activity == Activity::running && !on.needs_stop;
}

bool StatelessTakeover::is_in_standby() const {
  return node_options(*config_.effective().node(self())).standby;
}

bool StatelessTakeover::is_overdue(NodeId peer) {
  const auto heard = peer_.last_heard(peer);
  if (!heard || state_.node(peer).membership != Membership::joined) return false;
  if (now() >= *heard + heartbeat_overdue) return true;
  step_.wake_at(*heard + heartbeat_overdue);
  return false;
}

bool StatelessTakeover::follow_absence(const StatelessService& service, NodeId peer) {
  Hearing hearing = Hearing::silent;
  for (const ObjectId& id : service.addresses) {
    if (!runs_here(id)) hearing = std::max(hearing, hearing_of(id, peer));
  }
  if (!ties_ && state_.node(peer).unclean && has_claimed_unit(service, peer))
    hearing = std::max(hearing, Hearing::asking);
  if (mutant::active("ST1")) hearing = Hearing::silent;
  const bool waivable = may_waive(service, peer);
  // Until then the service counts as being on the lost node, so that nothing makes room for it here.
  const bool waived = waivable && (hearing == Hearing::silent || has_begun(service));
  for (const ObjectId& id : service.members) {
    const bool is_claimed = !waivable && state_.find(id, peer)->may_run;
    if (writer_.set_waiver(id, peer, is_claimed ? Hearing::none : hearing, waived)) step_.status_changed();
  }
  return wants_start(service, peer, waivable);
}

/// Only a node that has worked with its peer, and has then seen corosync lose it, goes on without evidence (S3e, S6).
bool StatelessTakeover::may_waive(const StatelessService& service, NodeId peer) const {
  const bool saw_loss = (peer_.saw_machine_loss() && peer_.had_common_join()) || mutant::active("ST2");
  if (!state_.node(peer).unclean || !saw_loss || !view_.may_decide() || is_tied(service)) return false;
  const bool holds_back = view_.sees(peer) || config_.fencing_is_cancelled(peer) || is_in_standby();
  if (holds_back && !has_begun(service)) return false;
  // The peer may have committed what is only prepared here, and knows no emergency change of this node.
  const auto allows = [&](const ClusterConfig& config) {
    return !is_partly_left_alone(config, cluster_options(config), service);
  };
  if (!allows(config_.effective()) || !allows(config_.committed())) return false;
  if (!state_.prepared) return true;
  const ClusterConfig& next = state_.prepared->entry.config;
  return allows(next) && std::ranges::contains(stateless_services(next), service.members, &StatelessService::members);
}

bool StatelessTakeover::has_claimed_unit(const StatelessService& service, NodeId peer) const {
  return std::ranges::any_of(service.members, [&](const ObjectId& id) {
    return state_.find(id, peer)->may_run && std::ranges::contains(units_.wanted, id);
  });
}

bool StatelessTakeover::is_tied(const StatelessService& service) const {
  return ties_ && std::ranges::any_of(*ties_, [&](const ResourceFault& tie) {
           return std::ranges::contains(service.members, tie.resource);
         });
}

bool StatelessTakeover::has_begun(const StatelessService& service) const {
  return std::ranges::any_of(service.members, [&](const ObjectId& id) { return state_.find(id, self())->took_over; });
}

bool StatelessTakeover::wants_start(const StatelessService& service, NodeId peer, bool waivable) const {
  const ClusterConfig& config = config_.effective();
  if (is_in_standby()) return false;
  return std::ranges::any_of(service.members, [&](const ObjectId& id) {
    return !runs_here(id) && (waivable || !state_.find(id, peer)->may_run) &&
           !resource_options(config, *config.primitive(id)).stopped;
  });
}

/// If a split finds an address on neither node, as during a move, both would hear silence at the same moment. So the
/// node that had it last lets the other one go first.
bool StatelessTakeover::yields_to(NodeId peer, const ObjectId& address) {
  const auto last = state_.resources.at(address).last_node;
  const auto lost = peer_.absent_since();
  if ((last ? *last == peer : self() < peer) || !lost || !state_.node(peer).unclean) return false;
  const Instant until = *lost + view_.transport().gives_up_after;
  if (now() < until) step_.wake_at(until);
  return now() < until;
}

Hearing StatelessTakeover::hearing_of(const ObjectId& address, NodeId peer) {
  const auto found = heard_.find(address);
  if (found == heard_.end()) return Hearing::asking;
  const Heard& heard = found->second;
  if (heard.hearing != Hearing::silent) return heard.hearing;
  if (now() >= heard.at + silence_counts) return Hearing::asking;
  step_.wake_at(heard.at + silence_counts);
  // A machine that has answered may stall for as long as corosync would wait for it.
  const bool is_short = heard.answered && heard.at < *heard.answered + view_.transport().gives_up_after;
  return is_short || yields_to(peer, address) ? Hearing::asking : Hearing::silent;
}

FloatingAddress StatelessTakeover::address_of(const ObjectId& id) const {
  const Primitive& primitive = *config_.primitive(id);
  const auto nic = primitive.parameters.find("nic");
  return {id, floating_address_of(primitive), nic == primitive.parameters.end() ? "" : nic->second};
}

void StatelessTakeover::ask(std::vector<FloatingAddress> addresses) {
  // A question about the units alone has its own pause, which must not delay one for an address.
  const Instant next = addresses.empty() ? next_question_ + slow_pause : next_question_;
  const Instant due = asked_at_ ? *asked_at_ + question_expires : next;
  if (now() < due) return step_.wake_at(due);
  asked_at_ = now();
  step_.execute(AskForAddresses{++question_, std::move(addresses), units_});
  step_.wake_at(now() + question_expires);
}

void StatelessTakeover::heard(const AddressesHeard& reply) {
  if (reply.question != question_ || !asked_at_) return;
  const bool is_stale = now() > *std::exchange(asked_at_, std::nullopt) + question_expires;
  next_question_ = reply.addresses.empty() ? now() : now() + slow_pause;
  note_ties(reply.ties);
  for (const AddressHeard& one : reply.addresses) {
    if (one.hearing < Hearing::silent || (is_stale && one.hearing == Hearing::silent)) continue;
    Heard& heard = heard_[one.resource];
    heard.at = now();
    if (one.hearing == Hearing::answered) heard.answered = now();
    if (std::exchange(heard.hearing, one.hearing) != one.hearing) {
      heard.since = now();
      const std::string what = one.hearing == Hearing::silent ? "nobody answers for its address" : one.detail;
      step_.log(Level::notice, formatted("{}: {}", one.resource, what));  // no agent's words, so none is hidden
    }
    if (one.hearing == Hearing::silent && now() < heard.since + quick_while_silent)
      next_question_ = now() + quick_pause;
    step_.trace(TraceKind::decision,
                {{"rule", "address_heard"}, {"resource", one.resource}, {"what", hearing_word(one.hearing)}});
  }
}

void StatelessTakeover::note_ties(const std::vector<ResourceFault>& ties) {
  for (const ResourceFault& tie : ties) {
    if (!ties_ || !std::ranges::contains(*ties_, tie.resource, &ResourceFault::resource))
      step_.log(Level::warning, formatted("{}: {}", tie.resource, tie_text(tie.text)));  // it names only units
  }
  ties_ = ties;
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
    due.push_back(address_of(id));
    return true;
  });
  if (!due.empty()) step_.execute(AnnounceAddresses{std::move(due)});
}

void StatelessTakeover::forget_silences() {
  asked_at_.reset();
  next_question_ = {};
  ties_.reset();
  for (auto& [id, heard] : heard_) heard.hearing = Hearing::asking;
}

}  // namespace duet::node
