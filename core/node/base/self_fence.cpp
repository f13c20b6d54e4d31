// SPDX-License-Identifier: Apache-2.0
// See self_fence.hpp.
#include "core/node/base/self_fence.hpp"

#include "core/base/invariant.hpp"

namespace duet::node {

namespace {

constexpr Duration self_fence_interval = 1s;

}  // namespace

void SelfFence::begin(const std::string& why) {
  step_.log(Level::error, "rebooting this machine: " + why);
  events_.record({.kind = EventKind::fencing, .node = self()}, {EventAction::self_fence, EventResult::requested, why});
  step_.trace(TraceKind::self_fence, {{"why", why}});
  step_.halt();
  why_ = why;
  due_ = now();
}

void SelfFence::poll() {
  if (!why_) return;
  if (now() >= due_) {
    step_.execute(RebootNow{*why_});
    due_ = now() + self_fence_interval;
  }
  step_.wake_at(due_);
}

void SelfFence::check() const {
  DUET_INVARIANT(!why_ || step_.is_stopped());
}

}  // namespace duet::node
