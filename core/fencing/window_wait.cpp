// SPDX-License-Identifier: Apache-2.0
// See window_wait.hpp.
#include "core/fencing/window_wait.hpp"

#include "core/base/invariant.hpp"

namespace duet {

void WindowWait::begin(For what, Instant until, bool asks) {
  context_.cancel_queries(PowerStates::Reason::wait);
  what_ = what;
  until_ = until;
  asking_ = asks;
  supply_ = 0;
  ask_again_.reset();
}

bool WindowWait::can_ask(std::size_t supplies, Instant from, Instant until) {
  return from + static_cast<int>(supplies) * limits::fence_status_timeout <= until;
}

void WindowWait::resume_asking(std::size_t supplies, Instant now) {
  if (!ask_again_ || now < *ask_again_) return;
  ask_again_.reset();
  asking_ = supplies > 0 && can_ask(supplies, now, until_);
}

void WindowWait::ask(const DeviceLevel& level, const std::string& target, std::uint64_t& next_run) {
  if (context_.power.is_asking(PowerStates::Reason::wait)) return;
  context_.calls.emplace_back(context_.power.ask(PowerStates::Reason::wait, level.steps[supply_], target, next_run++));
}

bool WindowWait::all_are_off(bool is_off, std::size_t supplies, Instant now) {
  if (is_off && ++supply_ < supplies) return false;
  asking_ = false;
  supply_ = 0;
  if (is_off) return true;
  context_.power.spend(PowerStates::Reason::wait, now);
  const Instant next = context_.power.next_allowed(PowerStates::Reason::wait);
  if (can_ask(supplies, next, until_)) ask_again_ = next;
  return false;
}

std::optional<Instant> WindowWait::next_wakeup() const {
  if (what_ == For::nothing || asking_) return std::nullopt;
  return earlier_wakeup(until_, ask_again_);
}

void WindowWait::check() const {
  DUET_INVARIANT(asking_ || (supply_ == 0 && !context_.power.is_asking(PowerStates::Reason::wait)));
  DUET_INVARIANT(!(asking_ && ask_again_));
  DUET_INVARIANT(!(asking_ || ask_again_) || what_ == For::first_window || what_ == For::own_slot);
}

}  // namespace duet
