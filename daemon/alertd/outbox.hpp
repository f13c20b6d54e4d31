// SPDX-License-Identifier: Apache-2.0
// Outbox: a bounded queue for each destination, the times of its retries, and its last failure. No I/O and no clock.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "core/message/alert.hpp"
#include "daemon/alertd/tracker.hpp"

namespace duet::alertd {

struct DeliveryResult {
  Sentence error = {};  ///< empty: delivered
  bool retry = false;   ///< false: the notification is removed from the queue
  Duration pause{0};    ///< the delay that the receiver requests before the retry
};

/// The persistent state of one destination.
struct Queue {
  std::deque<Notification> waiting = {};
  Sentence failure = {};
  bool failure_is_retried = false;
  bool overflowed = false;  ///< a notification was dropped since the queue was last empty
};
using Queues = std::map<ObjectId, Queue>;

class Outbox {
 public:
  static constexpr std::size_t queue_max = 500;  ///< two failovers of 100 resources
  static constexpr std::size_t total_max = 2000;
  static constexpr std::size_t parallel_max = 32;
  static constexpr Duration retry_first = 1s;  ///< doubled after each failure
  static constexpr Duration retry_max = 5min;
  static constexpr Duration pause_max = 1h;

  struct Delivery {
    AlertDestination to;
    Notification notification;
  };

  /// Discards the queues of removed or disabled destinations. Clears the failure and backoff of changed destinations.
  void configure(const std::vector<Alert>& alerts);
  /// Call after the first configure().
  void restore(Queues queues);
  void add(const News& news);

  /// The deliveries to begin now, one at a time for each destination, so that their order is kept.
  [[nodiscard]] std::vector<Delivery> take_due(Instant now);
  void finished(const ObjectId& destination, const DeliveryResult& result, Instant now);
  /// Records the result of `duet alert test`.
  void tested(const ObjectId& destination, const Sentence& error);

  [[nodiscard]] const Queues& queues() const { return queues_; }
  [[nodiscard]] std::vector<AlertResult> problems() const;

 private:
  struct Route {
    AlertDestination to;
    bool busy = false;
    Instant not_before = {};
    Duration backoff = retry_first;
  };
  void enqueue(const ObjectId& destination, const Notification& notification);
  void drop_one(const ObjectId& destination);

  std::map<ObjectId, Route> routes_;
  Queues queues_;  ///< has the keys of `routes_`
};

}  // namespace duet::alertd
