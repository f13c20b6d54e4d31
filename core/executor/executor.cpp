// SPDX-License-Identifier: Apache-2.0
// Orders come before monitors: a running monitor is cancelled when an order for its resource arrives.
#include "core/executor/executor.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"

namespace duet {

namespace {

bool same_result(const OpOutcome& a, const OpOutcome& b) {
  return a.status == b.status && a.exit_code == b.exit_code && a.other_parameters == b.other_parameters;
}

bool is_order(const RunAgent& job) {
  return job.op.valid();
}

}  // namespace

OpOutcome voided(const std::string& why) {
  OpOutcome outcome;
  outcome.status = OpStatus::voided;
  outcome.reason = vouched(why);
  return outcome;
}

void Executor::want_monitors(std::vector<WantedMonitor> wanted, Instant now) {
  std::map<ObjectId, std::map<Duration, WantedMonitor>> by_resource;
  for (WantedMonitor& monitor : wanted) {
    by_resource[monitor.job.resource].insert_or_assign(monitor.job.interval, std::move(monitor));
  }
  for (auto& [resource, lane] : lanes_) {
    const auto& jobs = by_resource[resource];
    std::erase_if(lane.monitors, [&](const auto& slot) { return !jobs.contains(slot.first); });
    const bool unwanted = lane.running && !is_order(lane.running->job) && !jobs.contains(lane.running->job.interval);
    if (unwanted && !lane.running->cancelled) {
      lane.running->cancelled = true;
      outbox_.emplace_back(CancelRun{lane.running->job.run});
    }
  }
  for (auto& [resource, jobs] : by_resource) {
    if (jobs.empty()) continue;
    Lane& lane = lanes_[resource];
    for (auto& [interval, monitor] : jobs) {
      auto& job = monitor.job;
      const auto [slot, added] = lane.monitors.try_emplace(interval);
      if (added) slot->second.due = now + monitor.start_delay;
      if (!added && mutant::active("M20") && slot->second.job.meta != job.meta) slot->second.due = now + 24h;
      slot->second.job = std::move(job);
    }
  }
  std::erase_if(lanes_, [](const auto& item) {
    const Lane& lane = item.second;
    return lane.deleted && !lane.running && !lane.queued && !lane.untold;
  });
}

void Executor::forget_all_but(const std::function<bool(const ObjectId&)>& configured) {
  for (auto& [resource, lane] : lanes_) lane.deleted = !configured(resource);
}

void Executor::accept(const Order& order, RunAgent job, Instant) {
  Lane& lane = lanes_[order.resource];
  if (order.id <= lane.highest && !mutant::active("M17")) return;  // seen before: executed at most once (S9)
  lane.highest = std::max(lane.highest, order.id);
  if (lane.queued) void_order(lane, "superseded by a later operation");
  job.op = order.id;
  lane.queued = std::move(job);
  lane.hinted = false;
  const bool monitor_runs = lane.running && !is_order(lane.running->job);
  if (monitor_runs && !lane.running->cancelled) {
    lane.running->cancelled = true;
    outbox_.emplace_back(CancelRun{lane.running->job.run});
  }
}

void Executor::refuse(const ObjectId& resource, Instant until) {
  if (Lane& lane = lanes_[resource]; lane.queued) lane.refused_until = until;
}

void Executor::void_unbegun(bool only_starts, const std::string& why) {
  for (auto& [resource, lane] : lanes_) {
    if (lane.running && !only_starts) lane.running->outdated = true;
    if (lane.queued && (!only_starts || activates(lane.queued->action))) void_order(lane, why);
  }
}

void Executor::void_order(Lane& lane, const std::string& why) {
  const RunAgent job = *lane.queued;
  lane.queued.reset();
  lane.refused_until.reset();
  finish_order(lane, job, voided(why));
}

std::vector<ExecRequest> Executor::advance(Instant now) {
  std::vector<ExecRequest> out = std::exchange(outbox_, {});
  if (!connected_) {
    outbox_ = std::move(out);
    return {};
  }
  for (auto& [resource, lane] : lanes_) {
    if (lane.running) continue;
    if (lane.refused_until) {
      if (now >= *lane.refused_until) void_order(lane, "an emergency command on this node forbids it");
      continue;
    }
    if (lane.queued) {
      const bool stale = lane.queued->not_after && now > *lane.queued->not_after && !mutant::active("M12");
      if (stale) {
        void_order(lane, "the operation could not begin within 1s of its request");
        continue;
      }
      RunAgent job = std::move(*lane.queued);
      lane.queued.reset();
      begin(lane, std::move(job), out);
      continue;
    }
    begin_due_monitor(lane, now, out);
  }
  return out;
}

void Executor::begin(Lane& lane, RunAgent job, std::vector<ExecRequest>& out) {
  job.run = next_run_++;
  lane.running = Running{job, false};
  if (is_order(job)) notes_.push_back({true, job, std::nullopt});
  out.emplace_back(std::move(job));
}

void Executor::begin_due_monitor(Lane& lane, Instant now, std::vector<ExecRequest>& out) {
  if (lane.untold || monitors_held_) return;
  MonitorSlot* next = nullptr;
  for (auto& [interval, slot] : lane.monitors) {
    const bool due = slot.due <= now || lane.hinted;
    if (due && (next == nullptr || slot.due < next->due)) next = &slot;
  }
  lane.hinted = false;
  if (next == nullptr) return;
  RunAgent job = next->job;
  job.op = OpId{};
  begin(lane, std::move(job), out);
}

void Executor::ended(std::uint64_t run, const OpOutcome& outcome, Instant now) {
  for (auto& [resource, lane] : lanes_) {
    if (!lane.running || lane.running->job.run != run) continue;
    const Running running = std::move(*lane.running);
    lane.running.reset();
    if (is_order(running.job)) {
      notes_.push_back({false, running.job, outcome});
      finish_order(lane, running.job, outcome);
      results_.back().run = run;
      return;
    }
    if (!mutant::active("M30")) outbox_.emplace_back(AckResult{run});
    if (!running.cancelled) finish_monitor(lane, running.job, outcome, now);
    return;
  }
  outbox_.emplace_back(AckResult{run});  // of a monitor that nobody waits for any more
}

void Executor::finish_order(Lane& lane, const RunAgent& job, const OpOutcome& outcome) {
  for (auto& [interval, slot] : lane.monitors) slot.reported = false;
  if (outcome.status != OpStatus::voided) lane.untold = job.op;
  results_.push_back({OpResult{job.op, job.resource, job.action, Duration{0}, lane.highest, outcome}, 0, false});
}

void Executor::finish_monitor(Lane& lane, const RunAgent& job, const OpOutcome& outcome, Instant now) {
  const auto found = lane.monitors.find(job.interval);
  if (found == lane.monitors.end()) return;
  MonitorSlot& slot = found->second;
  slot.due = now + std::max(job.interval, Duration{1s});
  if (outcome.status == OpStatus::cancelled || lane.queued) return;
  std::erase_if(results_, [&](const Result& result) {
    return !result.message.id.valid() && result.message.resource == job.resource &&
           result.message.interval == job.interval;
  });
  if (slot.reported && same_result(slot.last, outcome)) return;
  results_.push_back({OpResult{{}, job.resource, job.action, job.interval, lane.highest, outcome}, 0, false});
}

void Executor::hint(const ObjectId& resource, Instant) {
  const auto lane = lanes_.find(resource);
  if (lane == lanes_.end() || lane->second.monitors.empty()) return;
  lane->second.hinted = true;
}

std::vector<OpResult> Executor::to_propose() {
  std::vector<OpResult> out;
  for (Result& result : results_) {
    if (result.in_flight) continue;
    result.in_flight = true;
    out.push_back(result.message);
  }
  return out;
}

void Executor::delivered(const OpResult& message) {
  const auto same = [&](const Result& result) {
    const OpResult& own = result.message;
    return own.id == message.id && own.resource == message.resource && own.interval == message.interval &&
           same_result(own.outcome, message.outcome);
  };
  for (const Result& result : results_) {
    if (same(result) && result.run != 0) acknowledge(result.run, message.resource, message.action);
  }
  std::erase_if(results_, same);
  const auto lane = lanes_.find(message.resource);
  if (lane == lanes_.end()) return;
  if (message.id.valid()) {
    if (lane->second.untold == message.id) lane->second.untold.reset();
    return;
  }
  if (message.highest != lane->second.highest) return;  // an order has overtaken it: nobody has taken it in
  if (const auto slot = lane->second.monitors.find(message.interval); slot != lane->second.monitors.end()) {
    slot->second.reported = true;
    slot->second.last = message.outcome;
  }
}

void Executor::acknowledge(std::uint64_t run, const ObjectId& resource, Action action) {
  if (const auto held = held_.find(resource); held != held_.end() && action == Action::stop) {
    held->second.push_back(run);
  } else {
    outbox_.emplace_back(AckResult{run});
  }
}

void Executor::hold_stops(const ObjectId& resource) {
  held_.try_emplace(resource);
}

void Executor::release_stops(const ObjectId& resource) {
  const auto held = held_.extract(resource);
  if (held.empty()) return;
  for (const std::uint64_t run : held.mapped()) outbox_.emplace_back(AckResult{run});
}

void Executor::tell_again(const ObjectId& resource) {
  const auto lane = lanes_.find(resource);
  if (lane == lanes_.end()) return;
  for (auto& [interval, slot] : lane->second.monitors) slot.reported = false;
}

void Executor::forget_in_flight() {
  for (Result& result : results_) result.in_flight = false;
}

std::vector<ExecutorNote> Executor::take_notes() {
  return std::exchange(notes_, {});
}

std::optional<Instant> Executor::next_wakeup() const {
  std::optional<Instant> next;
  for (const auto& [resource, lane] : lanes_) {
    if (lane.refused_until && (!next || *lane.refused_until < *next)) next = lane.refused_until;
    if (lane.running || lane.queued || lane.untold || monitors_held_) continue;
    for (const auto& [interval, slot] : lane.monitors) {
      if (!next || slot.due < *next) next = slot.due;
    }
  }
  return connected_ ? next : std::nullopt;
}

}  // namespace duet
