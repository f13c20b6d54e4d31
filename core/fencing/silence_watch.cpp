// SPDX-License-Identifier: Apache-2.0
// See silence_watch.hpp.
#include "core/fencing/silence_watch.hpp"

#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"
#include "core/model/state/sbd_report.hpp"

namespace duet {

namespace {

/// The wait before a status query. Most power-offs end sooner, and so need no second session on the device.
constexpr Duration query_after = 1s;
/// A device counts as silent after this time. With query_after, it lets fence_xvm repeat its request once.
constexpr Duration shortest_silence = 2s;
/// The power-off timeout of a device that was silent during the wait. The next level then fits into the same slot.
constexpr Duration last_chance = 1s;

const DeviceStep* find_supply(const std::vector<DeviceLevel>& levels, const ObjectId& device,
                              const Attributes& parameters) {
  for (const DeviceLevel& level : levels) {
    for (const DeviceStep& step : level.steps) {
      if (step.device == device && step.parameters == parameters) return &step;
    }
  }
  return nullptr;
}

}  // namespace

/// Queries during a wait have a short timeout, so they count only against a device that is usually quick.
void SilenceWatch::count(const ObjectId& device, PowerStates::Reading reading) {
  const bool is_quick = context_.power.answer_limit(device) <= limits::fence_status_timeout;
  Device& known = devices_[device];
  const bool unanswered = reading == PowerStates::Reading::unanswered && is_quick;
  known.unanswered = unanswered ? known.unanswered + limits::fence_status_timeout : Duration{0};
}

std::optional<Duration> SilenceWatch::watch(const DeviceStep& step, const Haste& haste, Instant sent, bool is_timed) {
  end_watch();
  Device& device = devices_[step.device];
  const bool was_silent = std::exchange(device.unanswered, Duration{0}) >= shortest_silence;
  answers_ = has_answered(sent) && device.state != State::responsive;
  answer_due_.reset();
  if (device.state == State::responsive && !mutant::active("TM6")) return std::nullopt;
  haste_ = haste;
  is_repeat_ = false;
  // The agent fence_sbd is not killed at the end of the fencing window: a reset message that it has written to the
  // shared disks takes effect anyway. A slow status query also proves no outage, because one dead disk delays it.
  if (step.agent == sbd_agent) haste_.deadline.reset();
  if (!context_.offers(step.agent, "status") || step.heuristic) return std::nullopt;
  if (haste_.has_next_level && was_silent) return last_chance + step.agent_delay;
  if (!haste_.exists() && !is_timed) return std::nullopt;
  // The order keeps a lead over the query, in case the device has only one session.
  beside_at_ = sent + (haste_.deadline ? std::min(query_after, (haste_.deadline->usual - sent) * 2 / 5) : query_after);
  return std::nullopt;
}

void SilenceWatch::ask_beside_order(const DeviceStep& step, const std::string& target, Instant now,
                                    std::uint64_t& next_run) {
  if (!beside_at_ || now < *beside_at_) return;
  beside_at_.reset();
  const Duration needed = context_.power.answer_limit(step.device);
  Duration limit = std::max(shortest_silence, needed);
  answer_due_ = now + limit;
  if (const auto& deadline = haste_.deadline; deadline && now < deadline->if_slow) {
    const Duration left = std::max(std::clamp(now + needed, deadline->usual, deadline->if_slow) - now, Duration{1ms});
    // A repeat can fall just before the deadline, where even a sound device could not answer in what is left.
    const Duration granted = is_repeat_ ? std::max(limit, left) : left;
    limit = std::chrono::ceil<std::chrono::milliseconds>(haste_.has_next_level ? std::min(limit, granted) : granted);
  }
  context_.calls.emplace_back(context_.power.ask(PowerStates::Reason::order, step, target, next_run++, limit));
}

/// A failed query counts as an answer, because a device with one session refuses a second session.
bool SilenceWatch::ends_order(PowerStates::Reading reading, Instant now) {
  answers_ = has_answered(now) && reading != PowerStates::Reading::unanswered;
  answer_due_.reset();
  if (reading == PowerStates::Reading::unanswered || mutant::active("TM7")) return haste_.exists();
  is_repeat_ = true;
  context_.power.spend(PowerStates::Reason::order, now);
  beside_at_ = context_.power.next_allowed(PowerStates::Reason::order);
  return false;
}

void SilenceWatch::end_watch() {
  beside_at_.reset();
  context_.cancel_queries(PowerStates::Reason::order);
}

void SilenceWatch::order_failed(const DeviceStep& step, const OpOutcome& outcome, bool was_silent) {
  // The query beside a refused order may have taken the device's only session, so the next order goes without one.
  const bool was_refused = outcome.status == OpStatus::done && context_.power.is_asking(PowerStates::Reason::order);
  const State state = was_silent ? State::silent : was_refused ? State::responsive : State::watched;
  devices_[step.device] = {.state = state, .parameters = step.parameters};
}

void SilenceWatch::ask_silent_devices(const std::vector<DeviceLevel>& levels, const std::string& target, Instant now,
                                      std::uint64_t& next_run) {
  silent_at_.reset();
  const Instant allowed = context_.power.next_allowed(PowerStates::Reason::silence);
  for (auto& [id, device] : devices_) {
    if (device.state != State::silent || device.run != 0) continue;
    const DeviceStep* step = find_supply(levels, id, device.parameters);
    if (step == nullptr) {
      device = {};
    } else if (now < allowed) {
      silent_at_ = allowed;
    } else {
      device.run = next_run++;
      device.asked = now;
      context_.power.spend(PowerStates::Reason::silence, now);
      context_.calls.emplace_back(context_.power.ask(PowerStates::Reason::silence, *step, target, device.run));
    }
  }
}

SilenceWatch::Recovery SilenceWatch::recover(std::uint64_t run, PowerStates::Reading reading, const OpOutcome& outcome,
                                             Instant now, Duration pause) {
  using Reading = PowerStates::Reading;
  const auto asked = std::ranges::find(devices_, run, [](const auto& entry) { return entry.second.run; });
  DUET_INVARIANT(asked != devices_.end());
  auto& [id, device] = *asked;
  device.run = 0;
  if (reading == Reading::unanswered) return {id};
  if (reading == Reading::failed) {
    // A late failure is the agent's own timeout. A prompt one may concern only the status, so orders are tried again.
    device.error = agent_failure_text(outcome);
    if (now - device.asked >= std::max(shortest_silence, context_.power.answer_limit(id))) return {id};
  }
  device.state = reading == Reading::failed ? State::watched : State::responsive;
  device.usable_from = reading == Reading::on ? now + pause : now;
  device.said_off = reading == Reading::off;
  return {id, device.usable_from};
}

bool SilenceWatch::reports_off(const DeviceLevel& level, Instant now) const {
  return std::ranges::all_of(level.steps, [&](const DeviceStep& step) {
    const auto device = devices_.find(step.device);
    return device != devices_.end() && device->second.said_off && device->second.parameters == step.parameters &&
           now - device->second.usable_from < limits::fence_status_again;
  });
}

Sentence SilenceWatch::obstacle(const DeviceLevel& level, Instant now) const {
  for (const DeviceStep& step : level.steps) {
    const auto device = devices_.find(step.device);
    if (device == devices_.end()) continue;
    if (device->second.state == State::silent) return device->second.error;
    if (now < device->second.usable_from) return worded("the device was silent until now, so the node may yet rejoin");
  }
  return {};
}

void SilenceWatch::ask_anew() {
  context_.cancel_queries(PowerStates::Reason::silence);
  for (auto& [id, device] : devices_) device.run = 0;
}

void SilenceWatch::forget_devices() {
  ask_anew();
  devices_.clear();
}

void SilenceWatch::check() const {
  bool asks = false;
  for (const auto& [id, device] : devices_) {
    DUET_INVARIANT(device.run == 0 || device.state == State::silent);
    asks = asks || device.run != 0;
  }
  DUET_INVARIANT(asks == context_.power.is_asking(PowerStates::Reason::silence));
  DUET_INVARIANT(!beside_at_ || !context_.power.is_asking(PowerStates::Reason::order));
}

}  // namespace duet
