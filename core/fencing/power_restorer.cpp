// SPDX-License-Identifier: Apache-2.0
// See power_restorer.hpp.
#include "core/fencing/power_restorer.hpp"

#include <algorithm>
#include <iterator>

#include "core/base/invariant.hpp"
#include "core/fencing/answer.hpp"

namespace duet {

namespace {
constexpr std::uint32_t switch_on_tries = 3;
}  // namespace

/// Whether `on` may follow `off`. Not for an agent without `reboot`, as in Pacemaker, nor for an unknown one: its `on`
/// might reconnect a machine that is still running.
bool PowerRestorer::restores_power(const DeviceStep& step) const {
  const FenceAgent* agent = find_agent(context_.agents, step.agent);
  return agent != nullptr && agent->offers("on") && agent->offers("reboot") && !agent->unfences && !step.fabric &&
         !step.heuristic;
}

void PowerRestorer::forget(const DeviceStep& supply) {
  std::erase_if(switched_off_,
                [&](const DeviceStep& one) { return one.device == supply.device && one.plug == supply.plug; });
}

void PowerRestorer::before_off(const DeviceStep& supply, bool several, FenceAction action, Instant now) {
  // The power-off comes first. Supplies that were to be powered on are remembered until the new fencing has ended.
  if (switch_on_ && (switch_on_->several || action == FenceAction::off)) {
    context_.cancel(switch_on_->run);
    if (switch_on_->run != 0) doubt(now);
    if (switch_on_->several) switched_off_ = std::move(switch_on_->steps);
    switch_on_.reset();
  }
  if (!several) return;
  forget(supply);  // its parameters may have changed
  switched_off_.push_back(supply);
}

void PowerRestorer::after_success(const FenceRequest& request, const DeviceLevel& level, bool was_reset, Instant now) {
  for (const DeviceStep& step : level.steps) forget(step);
  std::vector<DeviceStep> steps = was_reset ? std::vector<DeviceStep>{} : level.steps;
  // The supplies of a level that failed may be off, too.
  std::ranges::move(switched_off_, std::back_inserter(steps));
  switched_off_.clear();
  std::erase_if(steps, [&](const DeviceStep& step) {
    return request.action != FenceAction::reboot || !step.on_wanted || !restores_power(step);
  });
  const bool several = steps.size() > 1;
  if (!steps.empty()) switch_on_ = SwitchOn{request, std::move(steps), several, now};
}

void PowerRestorer::after_cancel(const FenceRequest& request) {
  std::erase_if(switched_off_, [this](const DeviceStep& supply) { return !restores_power(supply); });
  if (!switched_off_.empty()) switch_on_ = SwitchOn{request, std::exchange(switched_off_, {}), true};
}

void PowerRestorer::target_runs() {
  if (!switch_on_ || switch_on_->several) return;
  context_.cancel(switch_on_->run);
  switch_on_.reset();
}

void PowerRestorer::advance(Instant now, std::uint64_t& next_run) {
  if (!switch_on_ || switch_on_->run != 0 || now < switch_on_->due) return;
  // A stale outlet may be another machine's, and its "on" would also make it count as evidence again.
  std::erase_if(switch_on_->steps, [this](const DeviceStep& step) {
    return context_.power.is_stale(DeviceLevel{.steps = {step}}, switch_on_->request.boot);
  });
  if (switch_on_->steps.empty()) return switch_on_.reset();
  const DeviceStep& step = switch_on_->steps.front();
  switch_on_->run = next_run++;
  ++switch_on_->tries;
  context_.calls.emplace_back(
      agent_call(step, switch_on_->request.target_name, step.on_action, step.on_timeout, switch_on_->run));
}

bool PowerRestorer::ended(std::uint64_t run, const OpOutcome& outcome, Instant now) {
  if (!switch_on_ || switch_on_->run != run) return false;
  SwitchOn& on = *switch_on_;
  on.run = 0;
  const bool ok = exited_with(outcome, 0);
  context_.notes.push_back({.kind = FencerNote::Kind::switched_on,
                            .request = on.request,
                            .request_id = {},
                            .device = on.steps.front().device,
                            .step = "on",
                            .text = ok ? worded("powered on") : outcome.reason,
                            .ok = ok,
                            .attempt = on.tries,
                            .took = std::chrono::milliseconds{outcome.took_ms}});
  if (outcome.status != OpStatus::done) doubt(now);
  if (!ok && on.tries < switch_on_tries) {
    on.due = now + limits::fence_backoff_first * (1 << on.tries);
    return true;
  }
  on.steps.erase(on.steps.begin());
  on.tries = 0;
  if (on.steps.empty()) switch_on_.reset();
  return true;
}

void PowerRestorer::executor_lost(Instant now) {
  if (switch_on_ && std::exchange(switch_on_->run, 0) != 0) doubt(now);
}

std::optional<Instant> PowerRestorer::next_wakeup() const {
  return switch_on_ && switch_on_->run == 0 ? std::optional{switch_on_->due} : std::nullopt;
}

void PowerRestorer::check() const {
  if (!switch_on_) return;
  DUET_INVARIANT(!switch_on_->steps.empty() && (switch_on_->several || switch_on_->steps.size() == 1));
  DUET_INVARIANT(switch_on_->run == 0 || switch_on_->tries > 0);
}

}  // namespace duet
