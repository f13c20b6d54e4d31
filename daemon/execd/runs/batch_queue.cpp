// SPDX-License-Identifier: Apache-2.0
// See batch_queue.hpp.
#include "daemon/execd/runs/batch_queue.hpp"

#include <algorithm>
#include <deque>
#include <set>

#include "platform/clock/clock.hpp"

namespace duet::execd {

namespace {

/// The pause that ends a batch grows with it: one address hardly waits, and a hundred are not split by a busy machine.
constexpr Duration pause_per_arrival = 3ms;
constexpr Duration longest_pause = 15ms;
/// A start must begin within a second of its request (S12).
constexpr Duration longest_gathering = 250ms;

}  // namespace

void BatchQueue::add(Entry entry) {
  const std::uint64_t run = entry.run;
  items_[run].entry = std::move(entry);
  items_[run].is_launched = false;
  if (arrivals_++ == 0) first_arrival_ = boot_now();
  const Duration pause = std::min(pause_per_arrival * static_cast<std::int64_t>(arrivals_), longest_pause);
  due_.arm(std::min(boot_now() + pause, first_arrival_ + longest_gathering));
}

bool BatchQueue::is_behind_held(std::uint64_t run) const {
  const ObjectId& first = items_.at(run).entry.follows;
  return !first.empty() && std::ranges::any_of(items_, [&](const auto& item) {
    return !item.second.is_launched && item.second.entry.resource == first;
  });
}

void BatchQueue::ended(std::uint64_t run, bool succeeded) {
  const auto gone = items_.extract(run);
  if (!gone || gone.mapped().entry.resource.empty()) return;
  for (auto& [number, item] : items_) {
    if (item.entry.follows != gone.mapped().entry.resource) continue;
    item.is_doomed = item.is_doomed || !succeeded;
    if (!item.is_launched && !due_.armed()) due_.arm(Instant{});
  }
}

void BatchQueue::flush() {
  arrivals_ = 0;
  // Each skip dooms the next.
  const auto is_doomed = [](const auto& item) { return item.second.is_doomed && !item.second.is_launched; };
  for (auto found = items_.begin(); (found = std::ranges::find_if(items_, is_doomed)) != items_.end();) {
    const std::uint64_t run = found->first;
    ended(run, false);
    hooks_.skip(run);
  }
  std::set<ObjectId> busy;
  for (const auto& [run, item] : items_) busy.insert(item.entry.resource);
  std::deque<Item*> free;
  std::multimap<ObjectId, Item*> followers;
  for (auto& [run, item] : items_) {
    if (item.is_launched) continue;
    if (!item.entry.follows.empty() && busy.contains(item.entry.follows)) {
      followers.emplace(item.entry.follows, &item);
    } else {
      free.push_back(&item);
    }
  }
  std::map<std::string, std::vector<std::uint64_t>> batches;
  for (; !free.empty(); free.pop_front()) {
    Item& item = *free.front();
    item.is_launched = true;
    batches[item.entry.kind].push_back(item.entry.run);
    const auto [first, last] = followers.equal_range(item.entry.resource);
    for (auto next = first; next != last; ++next) {
      if (next->second->entry.kind == item.entry.kind && !next->second->is_launched) free.push_back(next->second);
    }
  }
  for (const auto& [kind, runs] : batches) hooks_.launch(runs);
}

}  // namespace duet::execd
