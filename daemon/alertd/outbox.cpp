// SPDX-License-Identifier: Apache-2.0
// See outbox.hpp.
#include "daemon/alertd/outbox.hpp"

#include <algorithm>
#include <utility>

namespace duet::alertd {

void Outbox::configure(const std::vector<Alert>& alerts) {
  std::map<ObjectId, Route> before = std::exchange(routes_, {});
  for (const Alert& alert : alerts) {
    for (const AlertDestination& to : destinations_of(alert)) {
      if (!to.enabled) continue;
      const auto old = before.find(to.id);
      const bool known = old != before.end();
      const bool same = known && old->second.to == to;
      routes_[to.id] = same ? old->second : Route{to, known && old->second.busy};
      if (!same) queues_[to.id].failure.clear();
    }
  }
  std::erase_if(queues_, [this](const auto& item) { return !routes_.contains(item.first); });
}

void Outbox::restore(Queues queues) {
  for (auto& [id, queue] : queues_) queue = std::move(queues[id]);
}

void Outbox::add(const News& news) {
  for (const auto& [id, route] : routes_) {
    if (route.to.summary) {
      if (const auto summary = news.burst ? summarize(*news.burst, route.to.kinds) : std::nullopt)
        enqueue(id, *summary);
      continue;
    }
    for (const Notification& notification : news.each) {
      if (route.to.kinds.contains(notification.kind)) enqueue(id, notification);
    }
  }
}

void Outbox::enqueue(const ObjectId& destination, const Notification& notification) {
  queues_.at(destination).waiting.push_back(notification);
  const auto length = [](const auto& item) { return item.second.waiting.size(); };
  std::size_t total = 0;
  for (const auto& item : queues_) total += length(item);
  const auto longest = std::ranges::max_element(queues_, {}, length);
  if (total > total_max || length(*longest) > queue_max) drop_one(longest->first);
}

/// Drops the oldest notification, preferring one that is not about a fencing. Skips one that is being delivered.
void Outbox::drop_one(const ObjectId& destination) {
  Queue& queue = queues_.at(destination);
  const auto first = queue.waiting.begin() + (routes_.at(destination).busy ? 1 : 0);
  const auto minor = std::find_if(first, queue.waiting.end(), [](const Notification& notification) {
    const auto kind = notification.variables.find("kind");
    return kind == notification.variables.end() || kind->second != "fencing";
  });
  queue.waiting.erase(minor != queue.waiting.end() ? minor : first);
  queue.overflowed = true;
}

std::vector<Outbox::Delivery> Outbox::take_due(Instant now) {
  const auto busy =
      static_cast<std::size_t>(std::ranges::count_if(routes_, [](const auto& item) { return item.second.busy; }));
  std::vector<Delivery> due;
  for (auto& [id, route] : routes_) {
    const Queue& queue = queues_.at(id);
    if (route.busy || queue.waiting.empty() || now < route.not_before || busy + due.size() >= parallel_max) continue;
    route.busy = true;
    due.push_back({route.to, queue.waiting.front()});
  }
  return due;
}

void Outbox::finished(const ObjectId& destination, const DeliveryResult& result, Instant now) {
  const auto found = routes_.find(destination);
  if (found == routes_.end() || !std::exchange(found->second.busy, false)) return;
  Route& route = found->second;
  Queue& queue = queues_.at(destination);
  // A failed delivery makes the health WARNING. Delivering that health notification must not clear the failure.
  const bool proves_nothing = queue.waiting.front().kind == AlertKind::health && !queue.failure_is_retried;
  if (!result.error.empty() || !proves_nothing) {
    queue.failure = result.error;
    queue.failure_is_retried = result.retry;
  }
  if (result.retry) {
    route.not_before = now + std::clamp(result.pause, route.backoff, pause_max);
    route.backoff = std::min(2 * route.backoff, retry_max);
    return;
  }
  route.backoff = retry_first;
  queue.waiting.pop_front();
  if (queue.waiting.empty()) queue.overflowed = false;
}

void Outbox::tested(const ObjectId& destination, const Sentence& error) {
  const auto route = routes_.find(destination);
  if (route == routes_.end()) return;
  queues_.at(destination).failure = error;
  if (error.empty()) route->second.not_before = {};
}

std::vector<AlertResult> Outbox::problems() const {
  std::vector<AlertResult> found;
  for (const auto& [id, queue] : queues_) {
    const Sentence full = worded("its queue is full, so older notifications are dropped");
    if (queue.overflowed) found.push_back({id, queue.failure.empty() ? full : worded("{}: {}", full, queue.failure)});
    if (!queue.overflowed && !queue.failure.empty()) found.push_back({id, queue.failure});
  }
  return found;
}

}  // namespace duet::alertd
