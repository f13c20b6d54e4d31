// SPDX-License-Identifier: Apache-2.0
// See step_context.hpp.
#include "core/node/services/step_context.hpp"

#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"

namespace duet::node {

void StepContext::set_incarnation(Incarnation incarnation) {
  DUET_INVARIANT(!knows_boot());
  incarnation_ = std::move(incarnation);
}

void StepContext::begin(Instant now, WallTime wall) {
  DUET_INVARIANT(now >= now_);
  previous_step_ = std::exchange(now_, now);
  wall_ = wall;
  wakeup_.reset();
}

bool StepContext::follows_pause() const {
  return now_ - previous_step_ > limits::loop_gap && previous_step_ != Instant{};
}

void StepContext::trace(TraceKind kind, TraceText text) {
  emit(Trace{{kind, identity_.id.get(), incarnation_.boot.get(), incarnation_.start, std::move(text)}});
}

void StepContext::wake_at(Instant at) {
  if (at > now_ && (!wakeup_ || at < *wakeup_)) wakeup_ = at;
}

void StepContext::end_process(std::string reason, bool stays_out) {
  if (!std::exchange(stopped_, true)) emit(Stopped{std::move(reason), stays_out});
}

}  // namespace duet::node
