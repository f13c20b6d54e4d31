// SPDX-License-Identifier: Apache-2.0
// Tracker: turns duetd's views and events into notifications, and decides which of them this node sends
// (docs/internals/adr/0041-alerts.md). No I/O and no clock.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "daemon/alertd/notification.hpp"

namespace duet::alertd {

/// What has been reported so far. It is stored, so that a restart neither repeats nor skips anything.
struct Progress {
  bool started = false;
  std::uint64_t event = 0;      ///< number of the last processed event
  std::int64_t event_ms = 0;    ///< time of that event, to detect a reused number
  std::string peer_state = {};  ///< "member", "lost", or empty
  std::string health = {};
  bool sent_unknown = false;  ///< this node has reported a health that only it sees, so it reports the next one too
  bool handed_over = false;   ///< this node left the cluster cleanly, and the other one reports that
  std::map<std::string, Attributes> attributes = {};  ///< by node
  std::set<std::string> reasons = {};                 ///< of the health, by their keys; see Tracker::reason_memory
  std::string boot = {};                              ///< of this node
  friend bool operator==(const Progress&, const Progress&) = default;
};

struct News {
  std::vector<Notification> each = {};  ///< for destinations that get every notification
  std::optional<Burst> burst = {};      ///< for destinations that get summaries
};

class Tracker {
 public:
  /// A health state must last this long to be reported. UNKNOWN is normal while duetd restarts or the node boots.
  static constexpr Duration health_hold = 3s;
  static constexpr Duration unknown_hold = 15s;
  /// A new reason must last as long as a new state, or `step_hold` if it is a step of an ordinary start or join. One
  /// that was reported is new again only after it has been gone for `reason_memory`, so a flapping one is sent once.
  static constexpr Duration step_hold = 60s;
  static constexpr Duration reason_memory = 60s;
  /// A burst is a series of events that share one summary alert. It ends when the cluster is at rest and has had no
  /// event for `burst_quiet`, or after `burst_max`.
  static constexpr Duration burst_quiet = 3s;
  static constexpr Duration burst_max = 60s;

  Tracker() = default;
  Tracker(Progress progress, std::vector<Notification> pending, Instant now);

  /// `history`: all events that duetd keeps. If `reconnected`, it may not continue the history of the previous call.
  [[nodiscard]] News see(Instant now, const ClusterView& view, const std::vector<ClusterEvent>& history,
                         bool reconnected);
  /// To be called about once a second while duetd cannot be reached.
  [[nodiscard]] News miss(Instant now, WallTime wall, const Origin& origin);

  [[nodiscard]] const Progress& progress() const { return progress_; }
  /// The notifications of the unfinished burst.
  [[nodiscard]] const std::vector<Notification>& pending() const { return burst_.items; }

 private:
  void place_cursor(const ClusterView& view, const std::vector<ClusterEvent>& history);
  void take(const ClusterEvent& event, const ClusterView& view, const std::vector<ClusterEvent>& history);
  void compare_attributes(const ClusterView& view);
  [[nodiscard]] bool has_new_state(Health health);
  [[nodiscard]] bool has_new_reason(Health health, const std::vector<Finding>& reasons);
  void compare_health(WallTime wall, Health health, const std::vector<Finding>& reasons);
  void describe_incidents(const ClusterView& view, const std::vector<ClusterEvent>& history);
  void add(const Notification& made, bool send);
  [[nodiscard]] News finish(bool at_rest);

  Progress progress_;
  Instant now_;
  bool speaks_ = true;  ///< this node reports for the cluster as a whole
  bool has_peer_ = false;
  std::optional<Instant> health_differs_since_;
  bool differs_as_unknown_ = false;
  std::map<std::string, Instant> new_since_;   ///< the reasons that are not reported yet
  std::map<std::string, Instant> gone_since_;  ///< the reported ones that have ended
  bool awaits_reason_ = false;                 ///< a new reason will be reported within seconds if it lasts
  std::string job_;                            ///< the title of the planned job; empty: there is none
  Instant job_seen_;
  Burst burst_;
  bool burst_is_own_ = false;  ///< the burst has a health change that only this node sees
  Instant burst_began_;
  Instant last_event_;
  std::vector<Notification> each_;
};

}  // namespace duet::alertd
