// SPDX-License-Identifier: Apache-2.0
// Notices on their way to the duetd of the other node. Its memory of those that were here before is taken to be gone.
#include "tests/sim/notices.hpp"

#include "core/base/format.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

SimNotices::SimNotices(World& world) : world_{world}, rng_{world.plan.seed, "notices"} {
  world.fence.said_on = [this](int listener, int about) { running(listener, about); };
}

void SimNotices::ended(int node) {
  if (world_.plan.option("notices") == 0) return;
  const bool late = rng_.chance(1, 8);
  if (!rng_.chance(1, 8)) {
    tell_after(late ? rng_.between(1s, 60s) : rng_.between(1ms, 400ms), node, xvm::MachineEnd::crashed);
  }
  if (rng_.chance(1, 4)) tell_after(rng_.between(1s, 300s), node, xvm::MachineEnd::crashed);
}

void SimNotices::pretend(int node, std::uint64_t salt) {
  Rng rng{world_.plan.seed + salt, "pretend"};
  const std::uint64_t times = rng.chance(1, 3) ? rng.below(50) + 1 : 1;  // a flood, or one
  for (std::uint64_t i = 0; i < times; ++i) {
    tell_after(rng.between(1ms, times * 100ms), node, xvm::MachineEnd::switched_off);
  }
}

/// Lost, late, or about a stranger. Where no common lock exists, the machines have two hosts or two lanes.
void SimNotices::running(int listener, int about) {
  if (world_.plan.option("host_proof") == 0 || rng_.chance(1, 8)) return;
  const bool apart = world_.plan.option("serial_host") == 0 && about == 1;
  const bool two_hosts = world_.plan.seed % 2 == 0;
  xvm::Notice notice{.domain = formatted("vm{}", about + 1), .sender = apart && two_hosts ? 2U : 1U, .sequence = 1};
  notice.running_in_lane = apart && !two_hosts ? 2 : 1;
  deliver_after(rng_.chance(1, 8) ? rng_.between(1s, 30s) : rng_.between(0ms, 5ms), listener, notice);
  if (!rng_.chance(1, 4)) return;
  notice.domain = "vm9";
  notice.sender = 1;
  notice.running_in_lane = 1;
  deliver_after(rng_.between(0ms, 5ms), listener, notice);
}

void SimNotices::tell_after(Duration delay, int about, xvm::MachineEnd how) {
  deliver_after(delay, 1 - about, {.how = how, .domain = formatted("vm{}", about + 1), .sender = 1, .sequence = 1});
}

void SimNotices::deliver_after(Duration delay, int listener, const xvm::Notice& notice) {
  world_.scheduler.after(delay, [this, listener, notice] {
    Driver* const duetd = world_.node(listener).duetd();
    if (duetd != nullptr && world_.fence.network(listener)) duetd->notice(notice);
  });
}

}  // namespace duet::sim
