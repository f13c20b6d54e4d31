// SPDX-License-Identifier: Apache-2.0
// Power grid, healing, civil time.
#include "tests/sim/world.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/sim/versions.hpp"

namespace duet::sim {

World::World(const Plan& the_plan, Recorder& the_recorder)
    : plan{the_plan},
      recorder{the_recorder},
      corosync{scheduler, plan},
      sbd{*this},
      fence{scheduler, plan, recorder, *this, sbd},
      notices{*this},
      admin{*this},
      keys{*this},
      clock_is_noise_{plan.option("clock") != 0},
      clock_noise_{plan.seed, "clock"},
      nodes_{std::make_unique<SimNode>(*this, 0), std::make_unique<SimNode>(*this, 1)} {}

WallTime World::wall(int node) {
  // As many bytes on the wire as the true time: a narrow link would carry a shorter one sooner.
  constexpr std::int64_t shortest = 1LL << 35;
  const auto noise = [&] {
    return WallTime{shortest + static_cast<std::int64_t>(clock_noise_.below(2 * first_wall_ms))};
  };
  if (clock_is_noise_) return noise();
  const auto index = static_cast<std::size_t>(node);
  if (scheduler.now() < strobe_until_[index]) return noise();
  const Duration error = clock_error_[index];
  return WallTime{std::max<std::int64_t>(0, first_wall_ms + (scheduler.now() + error) / 1ms)};
}

void World::heal() {
  ++healed_;
  dead_ = {};
  strobe_until_ = {};
  corosync.mend();
  for (int i = 0; i < 2; ++i) {
    SimNode& one = node(i);
    corosync.set_path(i, true);
    one.agent_faults.clear();
    one.disk_slow_until = one.disk_full_until = one.disk_broken_until = one.run_full_until = one.busy_until =
        Duration{0};
    sbd.end_daemon(i, false);
    sbd.lose_disks(i, 0);
    // A crash that is still to come (so many commands from now) is a fault, too: the faults have stopped.
    if (one.duetd() != nullptr) one.duetd()->crash_after(0, false);
    if (one.duetd() != nullptr) one.duetd()->lose_power_in_write(false);
    if (one.duetd() != nullptr) one.duetd()->stall(false);
    one.resume();
    corosync.pause(i, false);
  }
  fence.repair();
  keys.heal();
  for (int i = 0; i < 2; ++i) {
    SimNode& one = node(i);
    if (!one.powered()) {
      if (!fence.has_struck_late()) power_up(i, plan.ms("boot_ms"));
    } else if (one.booted()) {
      one.exec()->set_running(true);
      one.start_corosync();
      one.start_duetd();
    }
    set_next_version(i, false);
    if (may_be_refused(one)) upgrade(one);
  }
  end_blocking();
}

void World::set_next_version(int index, bool next) {
  if (corosync.is_of_next_version(index) == next) return;
  corosync.set_next_version(index, next);
  node(index).kill_duetd(200ms);
}

/// Who has sent three messages that could not be read is let in again when its duetd is restarted, as status says.
void World::end_blocking() {
  for (int reader = 0; reader < 2; ++reader) {
    SimNode& one = node(reader);
    if (one.duetd() == nullptr) continue;
    for (const Finding& warning : one.duetd()->core().view(one.clock(), WallTime{}).warnings) {
      for (int blocked = 0; blocked < 2; ++blocked) {
        if (warning.text.find(formatted("on n{}: systemctl restart duetd", blocked + 1)) == std::string::npos) continue;
        node(blocked).stop_duetd();
        return node(blocked).start_duetd();
      }
    }
  }
}

void World::cut_power(int index, const std::string& why, Duration took, Duration retried) {
  node(index).power_off(why,
                        {{"took_ms", formatted("{}", took / 1ms)}, {"retried_ms", formatted("{}", retried / 1ms)}});
}

void World::power_up(int index, Duration boot_time) {
  if (has_power(index)) return;
  fence.reset_switches(index, true);
  node(index).power_on(boot_time);
}

void World::restore_power(int index) {
  if (!dead_[static_cast<std::size_t>(index)]) node(index).power_on(plan.ms("boot_ms"));
}

bool World::has_power(int index) const {
  return nodes_[static_cast<std::size_t>(index)]->powered();
}

std::string World::boot_of(int index) const {
  const SimNode& one = *nodes_[static_cast<std::size_t>(index)];
  return one.powered() && one.booted() ? one.boot_id() : std::string{};
}

}  // namespace duet::sim
