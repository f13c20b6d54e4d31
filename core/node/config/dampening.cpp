// SPDX-License-Identifier: Apache-2.0
// See dampening.hpp.
#include "core/node/config/dampening.hpp"

#include <algorithm>

#include "core/replica/membership.hpp"

namespace duet::node {

void Dampening::follow_state() {
  std::map<std::string, Timer> wanted;
  for (const auto& [key, attribute] : state_.attributes) {
    if (attribute.in_force == attribute.newest.value) continue;
    Timer& timer = wanted[key.name];
    timer.due = std::max(timer.due, now() + attribute.newest.delay);
  }
  for (const auto& [key, attribute] : state_.attributes) {
    const auto timer = wanted.find(key.name);
    if (timer != wanted.end()) timer->second.clock += attribute.newest.stamp.clock;
  }
  for (auto& [name, timer] : wanted) {
    const auto running = timers_.find(name);
    if (running != timers_.end() && running->second.clock == timer.clock) timer = running->second;
  }
  timers_ = std::move(wanted);
}

void Dampening::poll() {
  if (plan_status_.is_new()) follow_state();
  for (auto& [name, timer] : timers_) {
    step_.wake_at(timer.due);
    if (timer.sent || now() < timer.due || channel_.is_merging() || acting_coordinator(state_) != self()) continue;
    timer.sent = channel_.send(AttributeSettled{name});
  }
}

void Dampening::on_new_epoch() {
  for (auto& [name, timer] : timers_) timer.sent = false;
}

}  // namespace duet::node
