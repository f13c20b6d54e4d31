// SPDX-License-Identifier: Apache-2.0
// What each fault of a plan does to the world.

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "tests/sim/coverage.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {

int node_of(const std::string& target) {
  return target == "n2" ? 1 : 0;
}

DeviceFault device_fault(const std::string& kind) {
  if (kind == "fence-fail" || kind == "fence-partial") return DeviceFault::fails;
  if (kind == "fence-hang") return DeviceFault::hangs;
  if (kind == "fence-slow") return DeviceFault::slow;
  if (kind == "fence-done-but-failed") return DeviceFault::done_but_failed;
  if (kind == "fence-lies") return DeviceFault::lies;
  DUET_INVARIANT(kind == "fence-host-down" || kind == "fence-host-dies");
  return DeviceFault::host_down;
}

/// With one device for both nodes there is no second one to fail; only of two supplies one can fail alone.
bool finds_its_target(const Fault& fault, const Plan& plan) {
  if (fault.kind == "fence-partial") return plan.option("topology") == 4;
  return fault.target != "d2" || plan.option("topology") != 1;
}

/// From a cut to the views that tell of it.
Duration detection_time(const Plan& plan) {
  return plan.ms("token_ms") + plan.ms("consensus_ms");
}

/// The checkers are told this, and rely on it.
Duration longest(const Fault& fault, const Plan& plan) {
  return fault.kind == "heal-in-delay" ? detection_time(plan) + fault.length : fault.length;
}

}  // namespace

void World::schedule_faults() {
  for (const Fault& fault : plan.faults) {
    scheduler.at(fault.at, [this, &fault] { apply(fault); });
  }
}

void World::apply(const Fault& fault) {
  Rng rng{plan.seed + fault.salt, "fault"};
  const std::string state = state_of(*this);
  if (finds_its_target(fault, plan)) ++coverage[formatted("{}/{}", fault.kind, state)];
  if (fault.kind == "admin") return admin.random_step(node_of(fault.target), fault.salt);
  if (fault.kind == "change") return admin.random_change(node_of(fault.target), fault.salt);
  if (fault.kind == "word") return admin.random_word(node_of(fault.target), fault.salt);
  if (fault.kind == "command") return admin.command(node_of(fault.target), fault.words);
  if (fault.kind == "rotate-key") return keys.replace(node_of(fault.target), fault.salt);
  if (fault.kind == "newer-feature") return admin.use_newer_feature(node_of(fault.target), fault.salt);
  if (fault.kind == "by-hand") return work_by_hand(fault);
  TraceEvent event{TraceKind::fault, 0, {}, 0, {}};
  event.text = {{"fault", fault.kind}, {"target", fault.target}};
  event.text["length_ms"] = formatted("{}", longest(fault, plan) / 1ms);
  event.text["state"] = state;
  record(std::move(event));
  if (fault.kind == "false-notice") return notices.pretend(node_of(fault.target), fault.salt);
  if (fault.target == "link" || fault.kind == "cut-one-way") {
    apply_link_fault(fault, rng);
  } else if (fault.target.starts_with("d")) {
    apply_device_fault(fault);
  } else if (fault.kind == "agent-broken") {
    break_agent(fault, rng);
  } else if (fault.target == "both") {
    for (int i = 0; i < 2; ++i) apply_node_fault(fault, node(i), rng);
  } else {
    apply_node_fault(fault, node(node_of(fault.target)), rng);
  }
}

/// The end of a fault, unless the world was healed before.
void World::until_end_of(const Fault& fault, Scheduler::Task task) {
  scheduler.after(fault.length, [this, healed = healed_, task = std::move(task)] {
    if (healed == healed_) task();
  });
}

void World::apply_node_fault(const Fault& fault, SimNode& one, Rng& rng) {
  const std::string& kind = fault.kind;
  const int index = one.index();
  const auto power_back = [this, index] { power_up(index, plan.ms("boot_ms")); };
  if (kind == "power-loss" || kind == "power-loss-both") {
    one.power_off("power loss");
    until_end_of(fault, power_back);
  } else if (kind == "reboot") {
    one.power_off("reboot");
    power_up(index, fault.length);
  } else if (kind == "freeze" || kind == "job-pause") {
    one.pause();
    if (kind == "job-pause" && one.paused()) fence.holds().observe(index, fencehost::Activity::paused);
    until_end_of(fault, [this, index, migrates = kind == "job-pause" && fault.salt % 2 == 0] {
      if (migrates) fence.holds().migrate(index);
      node(index).resume();
    });
  } else if (kind == "turns-lost") {
    fence.lose_turns(index, true);
    until_end_of(fault, [this, index] { fence.lose_turns(index, false); });
  } else if (kind == "kill-duetd") {
    one.kill_duetd(fault.length);
  } else if (kind == "stop-duetd") {
    one.stop_duetd();
    until_end_of(fault, [this, index] { node(index).start_duetd(); });
  } else if (kind == "kill-corosync" || kind == "stop-corosync") {
    if (kind == "kill-corosync") one.kill_corosync();
    if (kind == "stop-corosync") one.stop_corosync();
    until_end_of(fault, [this, index] { node(index).start_corosync(); });
  } else if (kind == "break-cpg") {
    corosync.break_handle(index);
  } else if (kind == "crash-mid-step" || kind == "power-mid-step") {
    const bool with_node = kind == "power-mid-step";
    const auto commands = static_cast<std::uint32_t>(rng.range(1, 12));
    if (one.duetd() != nullptr) one.duetd()->crash_after(commands, with_node);
    if (with_node) until_end_of(fault, power_back);
  } else if (kind == "kill-execd" || kind == "kill-daemons") {
    if (kind == "kill-daemons") one.kill_duetd(fault.length);
    if (one.booted()) one.exec()->set_running(false);
    until_end_of(fault, [this, index] {
      if (node(index).booted()) node(index).exec()->set_running(true);
    });
  } else if (kind == "fence-net-cut") {
    fence.set_network(index, false);
    until_end_of(fault, [this, index] { fence.set_network(index, true); });
  } else if (kind == "stall-duetd") {
    stall_duetd(fault, index);
  } else if (kind == "stall-corosync") {
    corosync.pause(index, true);
    until_end_of(fault, [this, index] { corosync.pause(index, node(index).paused()); });
  } else if (kind == "clock-step") {
    clock_error_[static_cast<std::size_t>(index)] += rng.between(-24h * 3650, 24h * 3650);
  } else if (kind == "disk-damage") {
    damage_disk(fault, one);
  } else if (kind == "shutdown") {
    if (one.booted() && !one.paused()) shut_down(fault, index);
  } else if (kind == "canary") {
    start_on_both();
  } else if (kind == "sbd-ends") {
    sbd.end_daemon(index, true);
    until_end_of(fault, [this, index] { sbd.end_daemon(index, false); });
  } else if (kind == "sbd-disks") {
    sbd.lose_disks(index, 1 + fault.salt % SbdReport::disks_max);
    until_end_of(fault, [this, index] { sbd.lose_disks(index, 0); });
  } else if (kind == "disk-slow") {
    one.disk_slow_until = scheduler.now() + fault.length;
  } else if (kind == "disk-full") {
    one.disk_full_until = scheduler.now() + fault.length;
  } else if (kind == "disk-broken") {
    one.disk_broken_until = scheduler.now() + fault.length;
  } else if (!apply_shortage(fault, one, rng)) {
    apply_agent_fault(fault, one, rng);
  }
}

/// The canary. A node that was fenced a moment ago is waited for: a service on one node alone is no mistake.
void World::start_on_both() {
  if (!node(0).booted() || !node(1).booted()) {
    scheduler.after(1s, [this] { start_on_both(); });
    return;
  }
  for (int i = 0; i < 2; ++i) node(i).exec()->start_behind_the_back("canary");
}

/// systemd's watchdog does not wait for ever.
void World::stall_duetd(const Fault& fault, int index) {
  constexpr Duration watchdog = 10s;
  Driver* const duetd = node(index).duetd();
  if (duetd == nullptr) return;
  duetd->stall(true);
  const bool bites = fault.length >= watchdog;
  scheduler.after(bites ? watchdog : fault.length,
                  [this, index, stalled = duetd->weak_from_this(), bites, healed = healed_] {
                    if (healed != healed_ || stalled.expired())
                      return;  // by its address a later one could be taken for it
                    if (bites) return node(index).kill_duetd(200ms);
                    stalled.lock()->stall(false);
                  });
}

/// Noticed when duetd starts. Never on the only node that has the newest changes: those would be lost (O4).
void World::damage_disk(const Fault& fault, SimNode& one) {
  const StoreImage& other = node(1 - one.index()).disk.image();
  if (!other.damaged.empty() || !has_all_of(other, one.disk.image())) return;
  one.kill_duetd(fault.length);
  one.disk.damage(plan.option("salvage") != 0 ? fault.salt : 0);
}

/// In the order in which systemd does it: duetd leaves, then corosync, then the machine.
void World::shut_down(const Fault& fault, int index) {
  SimNode& one = node(index);
  one.stop_duetd();
  const auto go_on = [this, &one, fault, index] {
    if (one.duetd() != nullptr) return shut_down(fault, index);
    one.stop_corosync();
    one.power_off("shutdown");
    until_end_of(fault, [this, index] { power_up(index, plan.ms("boot_ms")); });
  };
  one.in_boot(100ms, [this, go_on, healed = healed_] {
    if (healed == healed_) go_on();
  });
}

void World::apply_agent_fault(const Fault& fault, SimNode& one, Rng& rng) {
  const std::string& kind = fault.kind;
  AgentFault agent;
  agent.until = scheduler.now() + fault.length;
  if (rng.chance(2, 3)) agent.resource = formatted("r{}", 1 + rng.below(6));
  if (kind == "kill-agent") {
    // at the first moment of the next seconds at which one runs
    for (int i = 0; i < 20; ++i) {
      one.in_boot(fault.length * i / 20, [this, healed = healed_, &one] {
        if (healed == healed_ && one.booted()) one.exec()->kill_agent();
      });
    }
    return;
  }
  if (kind == "resource-dies") {
    if (one.booted() && !one.paused()) one.exec()->kill_resource();
    return;
  }
  if (kind == "blind-monitor") {
    agent.kind = AgentFault::Kind::blind;
    agent.action = Action::monitor;
  } else if (kind == "agent-fail") {
    static constexpr int codes[] = {1, 1, 1, 1, 2, 4, 5, 6, 9, 42};
    agent.kind = AgentFault::Kind::fails;
    agent.exit_code = codes[rng.below(10)];
    agent.action = rng.chance(1, 2) ? Action::start : Action::monitor;
  } else if (kind == "agent-hang") {
    agent.kind = AgentFault::Kind::hangs;
    agent.action = rng.chance(1, 2) ? Action::start : Action::monitor;
  } else if (kind == "stop-fail") {
    agent.kind = rng.chance(1, 2) ? AgentFault::Kind::fails : AgentFault::Kind::hangs;
    agent.action = Action::stop;
  } else if (kind == "probe-slow") {
    agent.kind = AgentFault::Kind::slow;
    agent.action = Action::probe;
  } else {
    DUET_INVARIANT(kind == "probe-fail");
    agent.kind = AgentFault::Kind::fails;
    agent.exit_code = rng.chance(1, 2) ? 1 : 4;  // 2 and 5 would be a lie: they mean "not running"
    if (rng.chance(1, 2)) agent.kind = AgentFault::Kind::hangs;
    agent.action = Action::probe;
  }
  std::erase_if(one.agent_faults, [&](const AgentFault& old) { return old.until <= scheduler.now(); });
  one.agent_faults.push_back(std::move(agent));
}

/// One agent fails in the same way on both nodes and in every boot: its stop, and its monitor, start or probe.
void World::break_agent(const Fault& fault, Rng& rng) {
  AgentFault agent;
  agent.kind = AgentFault::Kind::fails;
  agent.until = scheduler.now() + fault.length;
  agent.resource = formatted("r{}", 1 + rng.below(static_cast<std::uint64_t>(plan.option("resources"))));
  std::vector<Action> actions{Action::stop, Action::monitor};
  if (rng.chance(1, 2)) actions.push_back(Action::start);
  if (rng.chance(1, 2)) actions.push_back(Action::probe);
  for (const Action action : actions) {
    agent.action = action;
    for (int i = 0; i < 2; ++i) node(i).agent_faults.push_back(agent);
  }
}

void World::apply_link_fault(const Fault& fault, Rng& rng) {
  const auto restore = [this] {
    corosync.set_path(0, true);
    corosync.set_path(1, true);
  };
  if (fault.kind == "cut-one-way") {
    const int from = node_of(fault.target);
    corosync.set_path(from, false);
    return until_end_of(fault, [this, from] { corosync.set_path(from, true); });
  }
  const Duration end = scheduler.now() + fault.length;
  if (fault.kind == "duplicate") return corosync.duplicate_until(end);
  if (fault.kind == "slow-net") return corosync.slow_until(end);
  if (fault.kind == "narrow-link") return corosync.narrow_until(end);
  if (fault.kind == "damage-messages") return corosync.damage_until(end);
  if (fault.kind == "link-down") return corosync.interrupt(fault.length);  // until corosync takes the other link
  if (fault.kind == "packet-loss") return lose_packets(end, Rng{rng}.below(51), rng);
  if (fault.kind == "flap") return flap(end, rng);
  if (fault.kind == "flap-one-link") return flap_one_link(end, rng);
  if (fault.kind == "lose-large") return corosync.lose_large_until(end, 120 + rng.below(40));  // a tick passes
  if (fault.kind == "conflict") change_on_both_sides(fault, rng);
  corosync.set_path(0, false);
  if (!rng.chance(1, 4)) {
    corosync.set_path(1, false);
  } else {  // the second direction follows
    const Duration over = scheduler.now() + longest(fault, plan);
    scheduler.after(rng.between(1ms, 500ms), [this, over, healed = healed_] {
      if (healed == healed_ && scheduler.now() < over) corosync.set_path(1, corosync.path(0));
    });
  }
  if (fault.kind == "heal-in-delay") {
    return scheduler.after(detection_time(plan) + rng.between(0ms, fault.length), [this, restore, healed = healed_] {
      if (healed == healed_) restore();
    });
  }
  until_end_of(fault, restore);
}

/// The last cut ends with the fault.
void World::flap(Duration until, Rng rng) {
  const bool open = corosync.path(0) && scheduler.now() < until;
  corosync.set_path(0, !open);
  corosync.set_path(1, !open);
  if (scheduler.now() >= until) return;
  const Duration next = open ? rng.between(50ms, 4s) : rng.between(100ms, 5s);
  scheduler.at(std::min(scheduler.now() + next, until), [this, until, rng, healed = healed_] {
    if (healed == healed_) flap(until, rng);
  });
}

/// One of two links: each failure holds the traffic up, but for less than the detection time
/// (core/setup/detection.hpp).
void World::flap_one_link(Duration until, Rng rng) {
  const Duration outage = std::min(rng.between(50ms, detection_time(plan) - 100ms), until - scheduler.now());
  corosync.interrupt(outage);
  const Duration next = outage + rng.between(200ms, 3s);
  scheduler.after(next, [this, until, rng, healed = healed_] {
    if (healed == healed_ && scheduler.now() < until) flap_one_link(until, rng);
  });
}

/// corosync asks again for what is lost. When the token itself is lost five times in a row, the ring is formed anew: as
/// a rule with both nodes, so that neither is told anything.
void World::lose_packets(Duration until, std::uint64_t percent, Rng rng) {
  corosync.lose_until(until, percent);
  const auto lost = [&] { return rng.below(100) < percent; };
  if (lost() && lost() && lost() && lost() && lost()) {
    const Duration consensus = plan.ms("consensus_ms");
    const Duration forming = rng.between(50ms, consensus - 100ms);
    const Duration length = plan.ms("token_ms") + forming + (lost() && lost() ? consensus : 0ms);
    corosync.interrupt(std::min(length, until - scheduler.now()));
  }
  scheduler.after(200ms, [this, until, percent, rng, healed = healed_] {
    if (healed == healed_ && scheduler.now() < until) lose_packets(until, percent, rng);
  });
}

/// F53: two administrators who know nothing of each other, and the same thing.
void World::change_on_both_sides(const Fault& fault, Rng& rng) {
  for (int i = 0; i < 6; ++i) {
    const std::string words = formatted("update r1 {}", rng.below(1000));
    scheduler.after(rng.between(0ms, fault.length), [this, node = i % 2, words, healed = healed_] {
      if (healed == healed_) admin.command(node, words);
    });
  }
}

void World::apply_device_fault(const Fault& fault) {
  const std::string device = fault.target;
  if (fault.kind == "fence-host-dies") fence.kill_host(device);
  fence.set_fault(device, device_fault(fault.kind));
  until_end_of(fault, [this, device] { fence.set_fault(device, DeviceFault::none); });
}

}  // namespace duet::sim
