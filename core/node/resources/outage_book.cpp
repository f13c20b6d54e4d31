// SPDX-License-Identifier: Apache-2.0
// See outage_book.hpp.
#include "core/node/resources/outage_book.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/model/config/members.hpp"

namespace duet::node {

namespace {

/// The peer's record comes with its next heartbeat, unless that node has not seen the outage.
constexpr Duration record_wait = 1500ms;

/// A peer of 0.6.0 relays a record without the fields that it does not know. After a power cut a sequence may repeat.
bool is_same_record(const OutageRecord& one, const OutageRecord& other) {
  return one.sequence == other.sequence && one.author == other.author && one.down_ms == other.down_ms &&
         one.lasted_ms == other.lasted_ms && one.state == other.state && one.service == other.service;
}

}  // namespace

OutageBook::OutageBook(Services& services, Heartbeat& heartbeat) : Component{services}, heartbeat_{heartbeat} {
  for (const ClusterEvent& event : events_.after(0)) {
    if (event.facts && event.facts->move) sequence_ = std::max(sequence_, event.facts->move->sequence);
    if (event.facts && event.facts->outage) sequence_ = std::max(sequence_, event.facts->outage->sequence);
  }
  find_unfinished();
}

bool OutageBook::poll() {
  while (!awaited_.empty() && (now() >= awaited_.front().until || !has_peer())) {
    Awaited ended = std::move(awaited_.front());
    awaited_.erase(awaited_.begin());
    if (ended.withdraws && ended.record.loss && was_told(ended.record.service, ended.until - record_wait)) {
      yield(std::move(ended.record));
    } else {
      write(std::move(ended.record));
    }
  }
  if (peer_is_told_ || !has_peer()) return false;
  peer_is_told_ = true;
  if (mutant::active("IL3")) return true;
  std::vector<const OutageRecord*> all = events_.outages();
  std::ranges::stable_sort(all, {}, &OutageRecord::sequence);
  for (const OutageRecord* outage : all) heartbeat_.report_outage(*outage);
  return true;
}

OutageRecord OutageBook::write(OutageRecord outage) {
  // An end that nobody has seen only closes the interim record, and keeps its rank. The true end may be known to the
  // peer, if a power cut has made this node forget it.
  if (outage.state != OutageRecord::State::unknown || outage.is_withdrawn) {
    outage.author = self();
    outage.sequence = ++sequence_;
  }
  keep(outage);
  // No early heartbeat: wall times decide which records exist, and must not shift the stream (S13).
  if (peer_is_told_) heartbeat_.report_outage(outage);
  return outage;
}

void OutageBook::withdraw(OutageRecord outage) {
  outage.state = OutageRecord::State::unknown;
  outage.is_withdrawn = true;
  outage.lasted_ms = outage.unseen_ms = outage.waited_ms = 0;
  const std::vector<const OutageRecord*> known = events_.outages();
  const auto is_open = [&](const OutageRecord* one) {
    return one->state == OutageRecord::State::down && outage.replaces(*one) &&
           std::ranges::none_of(known, [&](const OutageRecord* other) { return other->replaces(*one); });
  };
  if (std::ranges::any_of(known, is_open)) write(std::move(outage));
}

void OutageBook::yield(OutageRecord outage) {
  const OutageRecord* first = nullptr;
  for (const OutageRecord* one : events_.outages()) {
    const bool ends_it = one->service == outage.service && one->state == OutageRecord::State::served &&
                         one->author != self() && one->end_ms() >= outage.down_ms;
    if (ends_it && (first == nullptr || one->sequence < first->sequence)) first = one;
  }
  if (!outage.loss || first == nullptr || !first->began_unseen || first->down_ms == outage.down_ms)
    return withdraw(std::move(outage));
  outage.lasted_ms = std::min(outage.lasted_ms, first->end_ms() - outage.down_ms);
  outage.unseen_ms = std::min(outage.unseen_ms, outage.lasted_ms);
  outage.waited_ms = std::min(outage.waited_ms, outage.lasted_ms);
  write(std::move(outage));
}

void OutageBook::await(OutageRecord outage, bool withdraws) {
  ++sequence_;  // for the peer's record, which may come after the next one of this node
  awaited_.push_back({std::move(outage), now() + record_wait, withdraws});
}

void OutageBook::keep(const OutageRecord& outage) {
  const std::vector<Node>& nodes = config_.effective().nodes;
  const auto node = std::ranges::find(nodes, outage.to.empty() ? outage.from : outage.to, &Node::name);
  sequence_ = std::max(sequence_, outage.sequence);
  if (const OutageRecord* interim = unfinished(outage.service); interim != nullptr && outage.replaces(*interim))
    forget_unfinished(outage.service);
  events_.outage(outage, node == nodes.end() ? std::nullopt : std::optional{node->id});
}

bool OutageBook::end_wait(const OutageRecord& outage) {
  using enum OutageRecord::State;
  const auto awaited = std::ranges::find_if(awaited_, [&](const Awaited& one) {
    if (one.record.service != outage.service || outage.state == down) return false;
    // Only the oldest of the peer's records shows whether it knows of the loss, and that one comes last.
    if (one.withdraws && one.record.loss && one.record.down_ms != outage.down_ms) return false;
    // A node that has just joined may have missed the beginning or the end, and then this node's record says more.
    return (one.record.began_unseen || !outage.began_unseen) &&
           (one.record.state == unknown || outage.state != unknown);
  });
  if (awaited == awaited_.end()) return false;
  Awaited ended = std::move(*awaited);
  awaited_.erase(awaited);
  // The peer may have continued this node's interim record, and then replaces it.
  if (ended.withdraws && ended.record.down_ms != outage.down_ms) withdraw(std::move(ended.record));
  return true;
}

void OutageBook::receive(const std::vector<OutageRecord>& records) {
  bool has_news = false;
  for (const OutageRecord& outage : records) {
    const std::vector<const OutageRecord*> known = events_.outages();
    const bool is_move = move_of(outage).has_value();
    const auto covers = [&](const OutageRecord* one) {
      return is_same_record(*one, outage) || (!is_move && one->replaces(outage));
    };
    if (std::ranges::any_of(known, covers)) continue;
    const auto is_newer = [&](const OutageRecord* one) {
      return one->loss.has_value() == outage.loss.has_value() && one->sequence >= outage.sequence;
    };
    // The history has dropped older records, and would drop them again.
    const bool is_old =
        events_.is_full() && std::cmp_greater_equal(std::ranges::count_if(known, is_newer), OutageRecord::kept);
    if (!end_wait(outage) && is_old) continue;
    keep(outage);
    has_news = true;
    const bool is_final = outage.state == OutageRecord::State::served || outage.state == OutageRecord::State::stopped;
    if (is_final && outage.author != self()) told_[outage.service] = now();
  }
  if (has_news) find_unfinished();
}

void OutageBook::find_unfinished() {
  std::map<ObjectId, const OutageRecord*> newest;
  const auto rank = [](const OutageRecord* one) { return std::pair{one->sequence, one->state}; };
  for (const OutageRecord* outage : events_.outages()) {
    const bool is_guess = outage->began_unseen && outage->state == OutageRecord::State::down;
    if (is_guess || outage->is_withdrawn) continue;  // the peer's record may say more
    const OutageRecord*& best = newest.try_emplace(outage->service, outage).first->second;
    if (rank(outage) > rank(best)) best = outage;
  }
  for (const Awaited& one : awaited_) newest.erase(one.record.service);
  unfinished_.clear();
  for (const auto& [service, outage] : newest) {
    if (outage->state == OutageRecord::State::down) unfinished_.emplace(service, *outage);
  }
  for (const OutageRecord* outage : events_.outages()) {
    const OutageRecord* interim = unfinished(outage->service);
    if (interim != nullptr && outage->replaces(*interim)) forget_unfinished(outage->service);
  }
}

const OutageRecord* OutageBook::unfinished(const ObjectId& service) const {
  const auto found = unfinished_.find(service);
  return found == unfinished_.end() ? nullptr : &found->second;
}

bool OutageBook::was_told(const ObjectId& service, Instant since) const {
  return told_.contains(service) && told_.at(service) >= since;
}

void OutageBook::add_awaited(std::vector<OutageRecord>& outages) const {
  for (const Awaited& one : awaited_) {
    if (outages.size() < limits::resources) outages.push_back(one.record);
  }
}

void OutageBook::on_config_changed() {
  std::erase_if(told_, [this](const auto& one) { return primitives_of(config_.effective(), one.first).empty(); });
}

void OutageBook::check() const {
  DUET_INVARIANT(std::ranges::is_sorted(awaited_, {}, &Awaited::until));
  for (const Awaited& one : awaited_) DUET_INVARIANT(one.record.state != OutageRecord::State::down);
  for (const auto& [service, interim] : unfinished_)
    DUET_INVARIANT(interim.state == OutageRecord::State::down && interim.sequence <= sequence_);
}

}  // namespace duet::node
