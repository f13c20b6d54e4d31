// SPDX-License-Identifier: Apache-2.0
// Faults of a machine that has not enough of something (F46, F48, F49, F50), of a clock that jumps all the time (F43),
// and of a duetd that does not stay up (F16) or is of another version (F54).
#include "tests/sim/versions.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

bool World::apply_shortage(const Fault& fault, SimNode& one, Rng& rng) {
  const std::string& kind = fault.kind;
  const int index = one.index();
  const Duration end = scheduler.now() + fault.length;
  const auto each_agent = [&](AgentFault::Kind how) {
    AgentFault agent;
    agent.kind = how;
    agent.until = end;
    one.agent_faults.push_back(agent);
  };
  if (kind == "crash-loop") {
    crash_again(fault, index, 1);
  } else if (kind == "clock-strobe") {
    strobe_until_[static_cast<std::size_t>(index)] = end;
  } else if (kind == "power-mid-write") {
    if (one.duetd() != nullptr) one.duetd()->lose_power_in_write(true);
    until_end_of(fault, [this, index] { power_up(index, plan.ms("boot_ms")); });
  } else if (kind == "next-version") {
    set_next_version(index, true);
    until_end_of(fault, [this, index] { set_next_version(index, false); });
  } else if (kind == "below-floor") {
    install(one, oldest_minor - 1);
    until_end_of(fault, [&one] { upgrade(one); });
  } else if (kind == "upgrade") {
    upgrade(one);
  } else if (kind == "memory-short") {
    end_for_memory(end, index, rng);
  } else if (kind == "no-processes") {
    each_agent(AgentFault::Kind::not_started);
  } else if (kind == "run-full") {
    one.run_full_until = end;
  } else if (kind == "busy") {
    one.busy_until = end;
    each_agent(AgentFault::Kind::starved);
  } else {
    return false;
  }
  return true;
}

/// After the fifth crash duetd stays out of the group for the length of the fault, as CrashLoop makes it do.
void World::crash_again(const Fault& fault, int index, int times) {
  constexpr int limit = 5;
  if (times == limit) return node(index).kill_duetd(fault.length);
  node(index).kill_duetd(200ms);
  Rng rng{plan.seed + fault.salt, "crashes"};
  scheduler.after(rng.between(300ms, 4s), [this, &fault, index, times, healed = healed_] {
    if (healed == healed_) crash_again(fault, index, times + 1);
  });
}

/// The kernel prefers agents and services; the daemons have a score that makes them the last (OOMScoreAdjust).
void World::end_for_memory(Duration until, int index, Rng rng) {
  SimNode& one = node(index);
  const std::uint64_t victim = rng.below(12);
  if (one.booted() && !one.paused()) {
    if (victim < 6) one.exec()->kill_agent();
    if (victim >= 6 && victim < 10) one.exec()->kill_resource();
    if (victim == 10) one.kill_duetd(200ms);
    if (victim == 11) {
      one.exec()->set_running(false);
      one.in_boot(200ms, [&one] { one.exec()->set_running(true); });
    }
  }
  scheduler.after(Rng{rng}.between(1s, 10s), [this, until, index, rng, healed = healed_] {
    if (healed == healed_ && scheduler.now() < until) end_for_memory(until, index, rng);
  });
}

}  // namespace duet::sim
