// SPDX-License-Identifier: Apache-2.0
// See service_truth.hpp.
#include "tests/checker/service_truth.hpp"

#include <algorithm>
#include <ranges>

namespace duet::checker {

namespace {

using OutageKind = TrueOutage::Beginning::Kind;

constexpr Duration tick_gap_max = 1250ms;
constexpr Duration witness_learns_within = 3s;  ///< that a service serves
constexpr Duration record_is_safe_after = 8s;   ///< the wait for the peer's record, and the sync of the event file
constexpr Duration stimulus_acts_within = 2s;
constexpr Duration stimulus_lingers = 20s;

}  // namespace

void Spans::add(Duration from, Duration to) {
  auto first = std::ranges::lower_bound(spans_, from, {}, &std::pair<Duration, Duration>::second);
  auto last = first;
  for (; last != spans_.end() && last->first <= to; ++last) {
    from = std::min(from, last->first);
    to = std::max(to, last->second);
  }
  spans_.emplace(spans_.erase(first, last), from, to);
}

Duration Spans::within(Duration from, Duration to) const {
  Duration sum{0};
  for (const auto& [begin, end] : spans_) sum += std::max(std::min(end, to) - std::max(begin, from), Duration{0});
  return sum;
}

bool Spans::touches(Duration from, Duration to) const {
  const auto first = std::ranges::lower_bound(spans_, from, {}, &std::pair<Duration, Duration>::second);
  return first != spans_.end() && first->first <= to;
}

void ServiceTruth::on(Duration now, const TraceEvent& event) {
  const NodeNumber node = event.node;
  switch (event.kind) {
    case TraceKind::digest:
      return on_tick(now, node);
    case TraceKind::account:
      if (event.get("what") == "services") define(now, event);
      if (event.get("what") != "rest") return;
      misled_since_.reset();
      has_seen_failure_ = false;
      return;
    case TraceKind::fault:
      return on_fault(now, event);
    case TraceKind::admin_req:
      return on_stimulus(now, "command");
    case TraceKind::join:
      apart_.add(now, now);
      return on_stimulus(now, "");
    case TraceKind::commit_durable:
      if (model_.node(node).disk.overridden) misled_since_ = misled_since_.value_or(now);
      return;
    case TraceKind::evidence: {
      const bool is_proof = event.get("evidence_kind") == "E3" || event.get("evidence_kind") == "E6";
      const auto target = static_cast<NodeNumber>(number(event, "target"));
      if (is_proof && !model_.is_over(target, std::string{event.get("target_boot")}))
        misled_since_ = misled_since_.value_or(now);
      return on_fencing(event);
    }
    case TraceKind::fence_done:
      return on_fencing(event);
    case TraceKind::proc_start:
    case TraceKind::proc_exit:
      apart_.add(now, now);
      if (event.get("process") == "duet-execd") lacks_executor_.at(node) = event.kind == TraceKind::proc_exit;
      if (event.get("process") == "duetd") dismiss_witness(now, node);
      return;
    case TraceKind::exec_end:  // a recurring monitor has no op_end
      if (event.get("action") == "monitor" && event.get("status") != "cancelled" &&
          (event.get("status") != "done" || (event.get("rc") != "0" && event.get("rc") != "8")))
        on_stimulus(now, "failure");
      return;
    case TraceKind::power_off: {
      const bool is_ordered = event.get("why").starts_with("fenced") || event.get("why") == "shutdown";
      dismiss_witness(now, node);
      std::erase_if(trusted_, [node](const Place& place) { return place.second == node; });
      return refresh(now, {.kind = is_ordered ? OutageKind::switched_off : OutageKind::power_loss,
                           .node = node,
                           .at = now,
                           .boot = event.boot,
                           .had_left = event.get("why") == "shutdown"});
    }
    case TraceKind::pause:
      dismiss_witness(now, node);
      return refresh(now, {});
    case TraceKind::op_begin:
    case TraceKind::op_end:
      return on_operation(now, event);
    case TraceKind::resume:
    case TraceKind::truth_up:
      return refresh(now, {});
    case TraceKind::truth_down:
      // Its monitor finds it running, so only this shows that an instance has lost its role by itself.
      if (event.get("resource").contains(':') && trusted_.contains({std::string{event.get("resource")}, node}))
        on_stimulus(now, "");
      return refresh(now, {});
    default:
      return;
  }
}

void ServiceTruth::define(Duration now, const TraceEvent& event) {
  close_spans(now);
  std::map<std::string, std::vector<std::string>> wanted;
  for (const std::string& one : split(event.get("services"), ';'))
    wanted[one.substr(0, one.find('>'))] = split(one.substr(one.find('>') + 1), ',');
  for (const std::string& name : wanted | std::views::keys) services_.try_emplace(name);
  const auto lists = [&](const char* key, const std::string& name) {
    return std::ranges::contains(split(event.get(key), ','), name);
  };
  for (auto& [name, service] : services_) {
    const bool is_disabled = lists("disabled", name);
    service.is_tolerant = lists("tolerant", name);
    service.is_left_alone = lists("left_alone", name);
    if (wanted[name] == service.members && is_disabled == service.is_disabled) continue;
    service.members = wanted[name];
    service.is_disabled = is_disabled;
    service.redefined.add(now, now);
    service.witnesses.reset();
    if (!service.outages.empty() && !service.outages.back().to) service.outages.pop_back();
  }
  refresh(now, {});
}

void ServiceTruth::close_spans(Duration now) {
  for (TrueService& service : services_ | std::views::values) {
    if (service.sound_since) service.sound.add(*service.sound_since, now);
    if (service.is_disabled) service.disabled.add(closed_, now);
    if (service.is_left_alone) service.left_alone.add(closed_, now);
  }
  if (misled_since_) misled_.add(*misled_since_, now);
  closed_ = now;
}

bool ServiceTruth::was_any_disabled(Duration from, Duration to) const {
  return std::ranges::any_of(services_, [&](const auto& one) { return one.second.disabled.touches(from, to); });
}

bool ServiceTruth::is_any_disabled_at(Duration at, Duration slack) const {
  return std::ranges::any_of(services_ | std::views::values, [&](const TrueService& one) {
    return one.disabled.touches(at, at + slack) && !one.disabled.touches(at - slack, at - slack);
  });
}

void ServiceTruth::on_tick(Duration now, NodeNumber node) {
  const Duration last = std::min(ticked_[1], ticked_[2]);
  ticked_.at(node) = now;
  const bool are_joined = model_.node(1).joined.size() == 2 && model_.node(2).joined.size() == 2;
  if (are_joined && now - last <= tick_gap_max) met_ = last;
  if (now - last > tick_gap_max || !are_joined || lacks_executor_[1] || lacks_executor_[2]) apart_.add(last, now);
  if (!was_whole(now - witness_learns_within, now)) return;
  for (TrueService& service : services_ | std::views::values) {
    const bool is_known = service.sound_since && now - *service.sound_since >= witness_learns_within;
    if (is_known && !service.is_disabled && !service.is_tolerant) service.witnesses.set(1).set(2);
  }
}

void ServiceTruth::on_fault(Duration now, const TraceEvent& event) {
  const std::string_view fault = event.get("fault");
  const bool leaves = fault == "stop-duetd" || fault == "shutdown" || event.get("target").starts_with("L11");
  if (fault != "phase" || leaves) on_stimulus(now, leaves ? "reboot" : "");
  if (fault != "phase") slowed_.add(now, fault_end(now, event));
  if (fault != "phase" && !leaves) fault_ends_.add(fault_end(now, event), fault_end(now, event));
  if (fault == "stall-duetd") dismiss_witness(now, event.get("target") == "n2" ? 2 : 1);
}

/// Once the boot counts as down, no service waits for its fencing.
void ServiceTruth::on_fencing(const TraceEvent& event) {
  for (TrueService& service : services_ | std::views::values) {
    if (service.outages.empty() || service.outages.back().to) continue;
    TrueOutage& outage = service.outages.back();
    if (outage.is_fenced || outage.beginning.boot != event.get("target_boot")) continue;
    (event.get("result") == "failed" ? outage.fencing_failed : outage.is_fenced) = true;
  }
}

void ServiceTruth::on_stimulus(Duration now, std::string_view cause) {
  if (cause != stimulus_) other_stimulus_at_ = stimulus_at_;
  stimulus_ = cause;
  has_seen_failure_ = has_seen_failure_ || cause == "failure";
  stimulus_at_ = now;
}

void ServiceTruth::on_operation(Duration now, const TraceEvent& event) {
  const std::string_view action = event.get("action");
  const std::string_view code = event.get("status") == "done" ? event.get("rc") : "";
  const bool begins = event.kind == TraceKind::op_begin;
  const bool is_void = event.get("status") == "cancelled" || event.get("status") == "voided";
  if (action == "notify" || is_void || (begins && action != "stop" && action != "demote" && action != "migrate_to"))
    return;
  const Place place{event.get("resource"), event.node};
  const Place role{promoted_role(place.first), event.node};
  const bool is_good = code == "0" || code == "8" || (action == "reload" && code == "3");
  const bool finds_nothing_new = action == "probe" && code == "7" && !trusted_.contains(place);
  const bool has_lost_role =
      !begins && (action == "monitor" || action == "probe") && code == "0" && trusted_.contains(role);
  if (begins || !is_good) {
    trusted_.erase(role);
    if (!begins || action != "demote") trusted_.erase(place);
  } else if (action == "monitor") {
    if (code == "8" || trusted_.erase(role) == 0) return;
  } else if (acquires(event) || action == "probe") {
    trusted_.insert(place);
    if (action == "promote" || code == "8") trusted_.insert(role);
    if (action == "probe" && code == "0") trusted_.erase(role);
  }
  const bool has_failed = !begins && (!is_good || has_lost_role) && !finds_nothing_new;
  if (has_failed) on_stimulus(now, "failure");
  for (TrueService& service : services_ | std::views::values) {
    const bool is_own = std::ranges::contains(service.members, place.first);
    if (has_failed && service.doubted) service.doubted->has_failure = true;
    if (!has_failed || service.outages.empty() || service.outages.back().to) continue;
    service.outages.back().beginning.has_failure = true;
    if (action == "start" && is_own) service.outages.back().start_failed = true;
  }
  const bool is_clear = now - stimulus_at_ <= stimulus_acts_within && now - other_stimulus_at_ > stimulus_lingers &&
                        !fault_ends_.touches(now - stimulus_lingers, now);
  refresh(now, {begins ? OutageKind::stop : OutageKind::failure, event.node, now, is_clear ? stimulus_ : ""});
}

void ServiceTruth::dismiss_witness(Duration now, NodeNumber node) {
  for (TrueService& service : services_ | std::views::values) {
    service.witnesses.reset(node);
    for (TrueOutage& outage : service.outages) {
      // If the service is back on a peer that it has not met since, it cannot know the end.
      const bool is_apart = outage.to && met_ < *outage.to && outage.is_back_on.test(3 - node);
      if (!outage.to || now < *outage.to + record_is_safe_after || is_apart) outage.witnesses.reset(node);
    }
  }
}

void ServiceTruth::refresh(Duration now, const TrueOutage::Beginning& last) {
  for (TrueService& service : services_ | std::views::values) refresh(now, last, service);
}

void ServiceTruth::refresh(Duration now, const TrueOutage::Beginning& last, TrueService& service) const {
  std::bitset<3> runs_on;
  bool is_believed = false;
  bool is_sound = false;
  for (const NodeNumber node : {1U, 2U}) {
    const auto all_in = [&](const std::set<Place>& places) {
      return !service.members.empty() && std::ranges::all_of(service.members, [&](const std::string& id) {
        return places.contains({id, node});
      });
    };
    const bool is_up = all_in(model_.up());
    const bool is_trusted = all_in(trusted_);
    runs_on.set(node, is_up);
    is_believed = is_believed || is_trusted;
    is_sound = is_sound || (is_up && is_trusted && !model_.node(node).paused);
  }
  if (service.sound_since && !is_sound) service.sound.add(*std::exchange(service.sound_since, std::nullopt), now);
  if (is_sound) service.sound_since = service.sound_since.value_or(now);
  if (is_believed) service.doubted.reset();
  if (!is_believed && !service.doubted) service.doubted.emplace(last).had_died = runs_on.none();
  const bool is_out = runs_on.none() && !is_believed;
  if (!service.outages.empty() && !service.outages.back().to) {
    if (!is_out) service.outages.back().to = now;
    service.outages.back().is_back_on = runs_on;
  } else if (is_out && service.witnesses.any()) {
    service.outages.push_back({*service.doubted, now, {}, std::exchange(service.witnesses, {})});
  }
}

}  // namespace duet::checker
