// SPDX-License-Identifier: Apache-2.0
// See silence_watch.hpp.
#include "core/fencing/silence_watch.hpp"

#include "core/base/mutant.hpp"

namespace duet {

namespace {

/// Most power-offs are done by then, and cost no second session on the device.
constexpr Duration query_after = 1s;
/// fence_xvm has repeated its request by the end of query_after and this.
constexpr Duration shortest_silence = 2s;
/// For the power-off of a device that was silent throughout the wait. The next level can still begin in the same slot.
constexpr Duration last_chance = 1s;

}  // namespace

/// The short timeout of that query shows nothing about a device that is always slow.
void SilenceWatch::count(const ObjectId& device, PowerStates::Reading reading) {
  const bool is_quick = context_.power.answer_limit(device) <= limits::fence_status_timeout;
  if (reading == PowerStates::Reading::unanswered && is_quick) {
    silences_[device] += limits::fence_status_timeout;
  } else {
    silences_.erase(device);
  }
}

Duration SilenceWatch::watch(const DeviceStep& step, bool may_give_way, Duration timeout, Instant now) {
  const auto silence = silences_.extract(step.device);
  if (!may_give_way || !context_.offers(step.agent, "status") || step.heuristic) return timeout;
  if (silence && silence.mapped() >= shortest_silence) return std::min(timeout, last_chance + step.agent_delay);
  query_at_ = now + query_after;
  return timeout;
}

void SilenceWatch::advance(const DeviceStep& step, const std::string& target, Instant now, std::uint64_t& next_run) {
  if (!query_at_ || now < *query_at_) return;
  query_at_.reset();
  const Duration limit = std::max(shortest_silence, context_.power.answer_limit(step.device));
  context_.calls.emplace_back(context_.power.ask(PowerStates::Reason::order, step, target, next_run++, limit));
}

/// A failure is an answer too: a device with one session refuses the second.
bool SilenceWatch::ends_order(PowerStates::Reading reading, Instant now) {
  if (reading == PowerStates::Reading::unanswered || mutant::active("TM7")) return true;
  context_.power.spend(PowerStates::Reason::order, now);
  query_at_ = context_.power.next_allowed(PowerStates::Reason::order);
  return false;
}

void SilenceWatch::order_ended() {
  query_at_.reset();
  context_.cancel_queries(PowerStates::Reason::order);
}

}  // namespace duet
