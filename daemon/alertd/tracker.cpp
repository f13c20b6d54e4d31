// SPDX-License-Identifier: Apache-2.0
// See tracker.hpp.
#include "daemon/alertd/tracker.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/health/person_needed.hpp"
#include "core/model/config/members.hpp"
#include "core/model/reports/finding_traits.hpp"
#include "status/incidents.hpp"
#include "status/moves.hpp"

namespace duet::alertd {

namespace {

/// The commit of the first alert starts this daemon. Reporting begins after the last commit if it is this recent.
constexpr std::int64_t recent_commit_ms = 60'000;
/// A crash loop has many incidents in one burst.
constexpr std::size_t incidents_in_summary = 4;

/// The node that reports for the whole cluster: the coordinator, unless it is leaving and the other node stays.
std::optional<NodeId> speaker_of(const ClusterState& state) {
  const auto coordinator = state.coordinator();
  if (!coordinator || !state.nodes.at(*coordinator).leaving) return coordinator;
  for (const NodeId node : state.joined()) {
    if (!state.nodes.at(node).leaving) return node;
  }
  return coordinator;
}

/// A failed fencing counts as rest: it is retried indefinitely, and the retries must not delay its notification.
bool is_at_rest(const ClusterView& view) {
  const auto first_attempt = [](const FencingProgress& fencing) { return fencing.last_error.empty(); };
  if (!view.fencing.empty()) return std::ranges::none_of(view.fencing, first_attempt);
  for (const auto& [id, resource] : view.state.resources) {
    for (const auto& [node, on] : resource.on) {
      if (on.pending) return false;
    }
  }
  return true;
}

/// A key for each reason that stays the same while the fault lasts, whatever ages and counts its text has. Reasons that
/// differ only in their text, such as two failing alerts, are numbered.
std::vector<std::string> keys_of_reasons(const std::vector<Finding>& reasons) {
  std::map<std::string, int> seen;
  std::vector<std::string> keys;
  keys.reserve(reasons.size());
  for (const Finding& reason : reasons) {
    const std::string kind = formatted("{}|{}|{}|{}", to_string(reason.code), reason.subject, reason.node, reason.part);
    keys.push_back(formatted("{}|{}", kind, ++seen[kind]));
  }
  return keys;
}

const ClusterEvent* find_event(const std::vector<ClusterEvent>& history, std::uint64_t number) {
  const auto found = std::ranges::lower_bound(history, number, {}, &ClusterEvent::number);
  return found != history.end() && found->number == number ? &*found : nullptr;
}

bool is_loss(const Notification& item) {
  return item.kind == AlertKind::node && item.variables.at("desc") == "lost";
}

}  // namespace

Tracker::Tracker(Progress progress, std::vector<Notification> pending, Instant now)
    : progress_{std::move(progress)}, burst_{.items = std::move(pending)}, burst_began_{now}, last_event_{now} {}

News Tracker::see(Instant now, const ClusterView& view, const std::vector<ClusterEvent>& history, bool reconnected) {
  now_ = now;
  burst_.origin = origin_of(view);
  job_ = view.job ? view.job->title : "";
  job_seen_ = now;
  const bool spoke = std::exchange(speaks_, speaker_of(view.state).value_or(view.self) == view.self);
  // The peer's burst lacks its own return, and so cannot take the place of this one.
  const bool hands_over = spoke && !speaks_ && view.state.node(view.self).leaving &&
                          std::ranges::contains(burst_.items, AlertKind::node, &Notification::kind);
  std::optional<Burst> last_burst =
      hands_over ? std::optional{std::exchange(burst_, {.origin = burst_.origin})} : std::nullopt;
  has_peer_ = view.state.joined().size() == 2;
  if (std::ranges::contains(view.state.joined(), view.self)) {
    progress_.handed_over = view.state.nodes.at(view.self).leaving && !speaks_;
  }
  if (reconnected || !progress_.started) place_cursor(view, history);
  const StatusModel status = status_model(view, plan_of(view));
  burst_.call = call_among(status.reasons);
  // A node that went off just after it had lost its peer was itself cut off. If the peer is gone, the health says so.
  const std::string boot = view.state.node(view.self).incarnation.boot.get();
  const std::string last_boot = boot.empty() ? boot : std::exchange(progress_.boot, boot);
  const bool has_rebooted = !last_boot.empty() && last_boot != boot;
  if (has_rebooted) std::erase_if(burst_.items, is_loss);
  const std::uint64_t before = progress_.event;
  for (auto event = std::ranges::upper_bound(history, before, {}, &ClusterEvent::number); event != history.end();
       ++event) {
    if (!has_rebooted || !is_loss(notification_of(*event, view).value_or(Notification{}))) take(*event, view, history);
    progress_.event = event->number;
    progress_.event_ms = event->unix_ms;
    last_event_ = now;
  }
  compare_attributes(view);
  compare_health({view.now_unix_ms}, status.health, status.reasons);
  if (reconnected || progress_.event != before || !view.outages.empty()) describe_incidents(view, history);
  return last_burst ? News{std::exchange(each_, {}), std::move(last_burst)} : finish(is_at_rest(view));
}

News Tracker::miss(Instant now, WallTime wall, const Origin& origin) {
  now_ = now;
  burst_.origin = origin;
  burst_.call.reset();
  if (now - job_seen_ > PlannedJob::lease) job_.clear();
  compare_health(wall, Health::unknown,
                 {{Code::duetd_not_running, Severity::unknown, "", origin.node,
                   "duetd does not answer on " + origin.node, "systemctl status duetd"}});
  return finish(true);
}

void Tracker::place_cursor(const ClusterView& view, const std::vector<ClusterEvent>& history) {
  const ClusterEvent* last = nullptr;
  if (!std::exchange(progress_.started, true)) {
    for (const ClusterEvent& event : history) {
      const bool commit = event.facts && event.facts->action == EventAction::commit;
      if (commit && view.now_unix_ms - event.unix_ms < recent_commit_ms) last = &event;
    }
    if (last == nullptr && !history.empty()) last = &history.back();
  } else {
    const ClusterEvent* same = find_event(history, progress_.event);
    const bool dropped = same == nullptr && !history.empty() && history.back().number > progress_.event;
    if (dropped || (same != nullptr && same->unix_ms == progress_.event_ms)) return;
    // A power cut has truncated the history and event numbers are being reused, so find the position by time.
    for (const ClusterEvent& event : history) {
      if (event.unix_ms <= progress_.event_ms) last = &event;
    }
  }
  progress_.event = last != nullptr ? last->number : 0;
  progress_.event_ms = last != nullptr ? last->unix_ms : 0;
}

/// An operation is reported by the node that ran it, and a node's membership by its peer. A fencing is reported by the
/// node that fenced, because only that node has the fencing's events.
void Tracker::take(const ClusterEvent& event, const ClusterView& view, const std::vector<ClusterEvent>& history) {
  const bool own = event.node == view.self;
  if (event.step == EventStep::to_be_fenced && !own) {
    // A node that is fenced for a resource failure may be powered off before it can report that failure.
    const ClusterEvent* cause = find_event(history, event.cause);
    const bool failure = cause != nullptr && cause->kind == EventKind::resource && cause->node == event.node;
    if (auto repeated = failure ? notification_of(*cause, view) : std::nullopt)
      each_.push_back(during_job(std::move(*repeated), job_));
  }
  if (auto move = cli::move_in(event)) {
    // A node that was off also learns of earlier moves, whose starts are not in this burst.
    const auto is_its_start = [&](const Notification& item) {
      const ClusterEvent* seen = item.kind == AlertKind::resource ? find_event(history, item.event) : nullptr;
      return seen != nullptr && seen->node == event.node && seen->facts && seen->facts->action != EventAction::probe &&
             outermost(view.effective, seen->subject) == event.subject;
    };
    if (burst_.moves.size() < OutageRecord::kept && std::ranges::any_of(burst_.items, is_its_start))
      burst_.moves.push_back(std::move(*move));
  }
  const auto made = notification_of(event, view, burst_.call);
  if (!made) return;
  if (made->kind != AlertKind::node) return add(*made, own || made->kind == AlertKind::fencing);
  if (own) return progress_.peer_state.clear();  // what the peer did meanwhile is not known
  const std::string& state = made->variables.at("desc");
  if (std::exchange(progress_.peer_state, state) != state) add(*made, true);
}

void Tracker::compare_attributes(const ClusterView& view) {
  for (const Node& node : view.effective.nodes) {
    const auto [known, fresh] = progress_.attributes.emplace(node.name, node.attributes);
    if (fresh || known->second == node.attributes) continue;
    Attributes changed = node.attributes;
    for (const auto& [name, value] : std::exchange(known->second, node.attributes)) {
      if (changed[name] == value) changed.erase(name);
    }
    for (const auto& [name, value] : changed) add(attribute_notification(view, node, name, value), speaks_);
  }
}

bool Tracker::has_new_state(Health health) {
  const bool unknown = health == Health::unknown;
  if (to_string(health) == progress_.health) {
    health_differs_since_.reset();
    return false;
  }
  if (std::exchange(differs_as_unknown_, unknown) != unknown || !health_differs_since_) health_differs_since_ = now_;
  return now_ - *health_differs_since_ >= (unknown ? unknown_hold : health_hold);
}

bool Tracker::has_new_reason(Health health, const std::vector<Finding>& reasons) {
  const std::map<std::string, Instant> were_new = std::exchange(new_since_, {});
  const std::map<std::string, Instant> were_gone = std::exchange(gone_since_, {});
  for (const std::string& key : progress_.reasons)
    gone_since_[key] = were_gone.contains(key) ? were_gone.at(key) : now_;
  bool is_due = false;
  awaits_reason_ = false;
  const std::vector<std::string> keys = keys_of_reasons(reasons);
  for (const auto& [reason, key] : std::views::zip(reasons, keys)) {
    gone_since_.erase(key);
    if (progress_.reasons.contains(key)) continue;
    const Instant since = new_since_[key] = were_new.contains(key) ? were_new.at(key) : now_;
    const Duration hold = is_passing_step(reason) ? step_hold : health == Health::unknown ? unknown_hold : health_hold;
    is_due = is_due || now_ - since >= hold;
    awaits_reason_ = awaits_reason_ || hold == health_hold;
  }
  for (const auto& [key, since] : gone_since_) {
    if (now_ - since >= reason_memory) progress_.reasons.erase(key);
  }
  return is_due;
}

void Tracker::compare_health(WallTime wall, Health health, const std::vector<Finding>& reasons) {
  const std::string state{to_string(health)};
  const bool unknown = health == Health::unknown;
  const std::vector<std::string> keys = keys_of_reasons(reasons);
  if (progress_.health.empty()) {
    progress_.health = state;
    progress_.reasons.insert(keys.begin(), keys.end());
  }
  // The report of a new state has the new reasons too.
  const bool is_reason_due = has_new_reason(health, reasons) && state == progress_.health;
  if (!has_new_state(health) && !is_reason_due) return;
  health_differs_since_.reset();
  awaits_reason_ = false;
  std::vector<HealthReason> told;
  bool is_local = false;
  for (const auto& [reason, key] : std::views::zip(reasons, keys)) {
    told.push_back({reason, progress_.reasons.insert(key).second});
    is_local = is_local || (told.back().is_new && is_known_to_one_node(reason));
  }
  if (health == Health::ok) progress_.reasons.clear();
  const std::string previous = std::exchange(progress_.health, state);
  const Notification made = health_notification(burst_.origin, wall.unix_ms, previous, health, std::move(told));
  // Only this node knows that it has no view of the cluster, and some of its faults.
  const bool is_own = unknown ? !progress_.handed_over : is_local;
  const bool own_state = is_own || (!unknown && progress_.sent_unknown && !is_reason_due);
  // The node that returns can become the speaker, and has missed the fault whose end is due.
  const bool is_lone_report = speaks_ && !has_peer_ && health != Health::ok;
  progress_.sent_unknown = is_own || is_lone_report || (is_reason_due && progress_.sent_unknown);
  if (own_state) burst_is_own_ = true;
  add(made, own_state || (speaks_ && !unknown));
}

void Tracker::describe_incidents(const ClusterView& view, const std::vector<ClusterEvent>& history) {
  if (burst_.items.empty()) return;
  burst_.incidents.clear();
  burst_.is_failover = false;
  const std::int64_t first_ms = std::ranges::min(burst_.items, {}, &Notification::unix_ms).unix_ms;
  for (const cli::Incident& incident : cli::incidents_in(history, view)) {
    if (incident.ended_ms < first_ms - 1s / 1ms) continue;
    const std::vector<ClusterEvent> steps = cli::steps_of(incident, history, view);
    const auto is_step = [&](const Notification& item) { return find_event(steps, item.event) != nullptr; };
    if (std::ranges::none_of(burst_.items, is_step)) continue;
    // Oldest first, so that a failback follows its failover.
    if (burst_.incidents.size() < incidents_in_summary)
      burst_.incidents.insert(burst_.incidents.begin(), cli::incident_sentence(incident, view.effective));
    if (incident.is_failover() && !std::exchange(burst_.is_failover, true)) burst_.served_ms = incident.restored_ms();
  }
}

/// Both nodes collect every burst, because either may be the one that is left to send it.
void Tracker::add(const Notification& made, bool send) {
  const Notification notification = during_job(made, job_);
  if (send) each_.push_back(notification);
  if (burst_.items.empty()) burst_began_ = now_;
  if (burst_.items.size() < limits::events || notification.kind != AlertKind::resource)
    burst_.items.push_back(notification);
}

News Tracker::finish(bool at_rest) {
  News news{std::exchange(each_, {})};
  const bool over = at_rest && !health_differs_since_ && !awaits_reason_ && now_ - last_event_ >= burst_quiet;
  if (burst_.items.empty() || (!over && now_ - burst_began_ < burst_max)) return news;
  Burst burst = std::exchange(burst_, {});
  const bool fenced = std::ranges::contains(burst.items, AlertKind::fencing, &Notification::kind);
  if (std::exchange(burst_is_own_, false) || fenced || (speaks_ && !progress_.handed_over))
    news.burst = std::move(burst);
  return news;
}

}  // namespace duet::alertd
