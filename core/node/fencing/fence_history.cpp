// SPDX-License-Identifier: Apache-2.0
// See fence_history.hpp.
#include "core/node/fencing/fence_history.hpp"

#include <algorithm>

#include "core/base/limits.hpp"

namespace duet::node {

void FenceHistory::load(const StoreImage& stored) {
  std::vector<FenceEvent> listed;
  for (const FenceEvent& event : stored.fencing) {
    stored_.push_back({event, stored.listing_of(event)});
    if (stored_.back().listing != FenceListing::cleared) listed.push_back(event);
  }
  writer_.load_fencing_history(std::move(listed));
}

/// Nothing waits for these writes: evidence has its own records.
void FenceHistory::store(const std::vector<StoreFenceEvent>& changed) {
  if (changed.empty()) return;
  for (const StoreFenceEvent& record : changed) {
    std::erase_if(stored_, [&](const StoreFenceEvent& old) { return old.event.id == record.event.id; });
    stored_.push_back(record);
    if (stored_.size() > limits::fencing_history) stored_.erase(stored_.begin());
  }
  writes_.write_once({changed.begin(), changed.end()}, [](bool /*ok*/, const std::string& /*error*/) {});
}

void FenceHistory::publish(const FenceEvent& event) {
  store({{event, FenceListing::own}});
  if (!channel_.send(FenceReport{event})) apply({event});
}

void FenceHistory::clear(std::optional<NodeId> target) {
  writer_.clear_fencing_history(target);
  std::vector<StoreFenceEvent> changed;
  for (const auto& [event, listing] : stored_) {
    if (listing != FenceListing::cleared && (!target || event.target == *target))
      changed.push_back({event, FenceListing::cleared});
  }
  store(changed);
}

void FenceHistory::poll() {
  if (is_compared_ || channel_.is_merging() || !channel_.can_send() || state_.joined().size() < 2) return;
  is_compared_ = true;
  std::vector<StoreFenceEvent> changed;
  for (const auto& [event, listing] : stored_) {
    if (listing == FenceListing::cleared) continue;
    if (std::ranges::contains(state_.fencing, event.id, &FenceEvent::id)) continue;
    if (listing == FenceListing::own && event.outcome == FenceOutcome::succeeded) {
      channel_.send(FenceReport{event, true});
    } else {
      // It was cleared while this node was away, or it is a futile attempt of a node that was cut off.
      changed.push_back({event, FenceListing::cleared});
    }
  }
  for (const FenceEvent& event : state_.fencing) {
    const auto is_it = [&](const StoreFenceEvent& old) {
      return old.listing == FenceListing::shared && old.event == event;
    };
    if (std::ranges::none_of(stored_, is_it)) changed.push_back({event});
  }
  store(changed);
}

void FenceHistory::apply(const FenceReport& report) {
  const FenceEvent& event = report.event;
  writer_.record_fencing(event);
  if (report.earlier || event.by != self()) store({{event}});
  if (report.earlier) return;
  // An administrator's request ends with its first outcome. A lost node is still fenced, because it is lost.
  if (event.outcome == FenceOutcome::failed || event.outcome == FenceOutcome::succeeded) manual_.ended(event.target);
  requests_.fencing_ended(event);
}

}  // namespace duet::node
