// SPDX-License-Identifier: Apache-2.0
// A bounded history of events; their numbers go on when old ones are dropped.
#include "core/node/services/timeline.hpp"

#include <algorithm>
#include <numeric>
#include <ranges>

#include "core/base/escape.hpp"
#include "core/base/limits.hpp"
#include "core/base/url_text.hpp"

namespace duet {

namespace {

enum Sort : std::uint8_t {
  fencing_sort,   ///< the steps of a fencing, and the event that caused it
  takeover_sort,  ///< operations that follow directly from a fencing; a resource that then fails is the cause of its
                  ///< own
  cluster_sort,   ///< nodes, quorum, configuration
  resource_sort,
  failover_sort,  ///< the records of incidents with the loss of a node
  outage_sort,    ///< all other records
};
/// A fencing has up to ten events, and its takeover one for each resource.
constexpr std::array<std::size_t, 6> sort_shares{250, 200, 150, 200, OutageRecord::kept, OutageRecord::kept};
static_assert(std::accumulate(sort_shares.begin(), sort_shares.end(), std::size_t{0}) == limits::events);

}  // namespace

Timeline::Timeline(std::vector<ClusterEvent> earlier) {
  for (ClusterEvent& event : earlier) {
    // An older version may have stored it.
    event.text = hide_webhook_paths(event.text);
    if (event.facts) event.facts->detail = event.facts->detail.reworded(hide_webhook_paths);
    keep(std::move(event));
  }
}

std::uint64_t Timeline::add(ClusterEvent event) {
  event.number = last_ + 1;
  if (event.text.size() > limits::reason_length) event.text = escape_line(event.text, limits::reason_length);
  if (event.facts && event.facts->detail.size() > limits::event_detail_length)
    event.facts->detail = event.facts->detail.escaped(limits::event_detail_length);
  keep(std::move(event));
  return last_;
}

void Timeline::keep(ClusterEvent event) {
  last_ = event.number;
  const auto cause = events_.find(event.cause);
  const bool after_fencing = cause != events_.end() && cause->second.kind == EventKind::fencing;
  Sort sort = cluster_sort;
  if (event.kind == EventKind::resource) sort = after_fencing ? takeover_sort : resource_sort;
  if (event.facts && event.facts->move) sort = outage_sort;
  if (event.facts && event.facts->outage) sort = event.facts->outage->loss ? failover_sort : outage_sort;
  if (event.kind == EventKind::fencing) {
    sort = fencing_sort;
    for (auto& numbers : sorts_) {
      if (numbers.erase(event.cause) > 0) sorts_[fencing_sort].insert(event.cause);
    }
  }
  sorts_[sort].insert(last_);
  const ClusterEvent& kept = events_.emplace(last_, std::move(event)).first->second;
  if (kept.facts && kept.facts->outage) {
    std::vector<std::uint64_t> replaced;
    for (const ClusterEvent* one : records_) {
      if (kept.facts->outage->replaces(*one->facts->outage) && one->facts->action != EventAction::move)
        replaced.push_back(one->number);
    }
    for (const std::uint64_t number : replaced) drop(number);
    records_.push_back(&kept);
  }
  if (events_.size() > limits::events) drop_one();
}

/// The oldest event of a sort that exceeds its share. There is such a sort, because the shares add up to the limit.
void Timeline::drop_one() {
  const auto first_if_over = [this](std::size_t sort) {
    return sorts_[sort].size() > sort_shares[sort] ? *sorts_[sort].begin() : UINT64_MAX;
  };
  const std::size_t sort = std::ranges::min(std::views::iota(std::size_t{0}, sorts_.size()), {}, first_if_over);
  if (sort < failover_sort) return drop(*sorts_[sort].begin());
  // The peer sends its newest records first, so their numbers do not tell their age.
  drop(std::ranges::min(sorts_[sort], {}, [this](std::uint64_t number) {
    const EventFacts& facts = *events_.at(number).facts;
    return facts.outage ? facts.outage->sequence : 0;
  }));
}

void Timeline::drop(std::uint64_t number) {
  for (auto& numbers : sorts_) numbers.erase(number);
  std::erase(records_, &events_.at(number));
  events_.erase(number);
}

bool Timeline::has(const ClusterEvent& event) const {
  return std::any_of(events_.upper_bound(event.cause), events_.end(), [&](const auto& item) {
    const ClusterEvent& other = item.second;
    return other.cause == event.cause && other.node == event.node && other.subject == event.subject &&
           other.text == event.text;
  });
}

std::vector<ClusterEvent> Timeline::after(std::uint64_t number) const {
  std::vector<ClusterEvent> newer;
  for (auto item = events_.upper_bound(number); item != events_.end(); ++item) newer.push_back(item->second);
  return newer;
}

const ClusterEvent* Timeline::find(std::uint64_t number) const {
  const auto found = events_.find(number);
  return found == events_.end() ? nullptr : &found->second;
}

std::vector<const OutageRecord*> Timeline::outages() const {
  std::vector<const OutageRecord*> records;
  records.reserve(records_.size());
  for (const ClusterEvent* event : records_) records.push_back(&*event->facts->outage);
  return records;
}

}  // namespace duet
