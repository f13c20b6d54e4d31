// SPDX-License-Identifier: Apache-2.0
// Everything of one run: time, network, power, two nodes, the administrator.
#pragma once

#include <array>
#include <map>
#include <memory>

#include "tests/sim/admin.hpp"
#include "tests/sim/corosync.hpp"
#include "tests/sim/dlm.hpp"
#include "tests/sim/fence.hpp"
#include "tests/sim/keys.hpp"
#include "tests/sim/node.hpp"
#include "tests/sim/notices.hpp"
#include "tests/sim/plan.hpp"
#include "tests/sim/recorder.hpp"
#include "tests/sim/sbd.hpp"
#include "tests/sim/scheduler.hpp"

namespace duet::sim {

/// The names that the cores are given. Plans, traces and key changes always use n1 and n2.
struct Naming {
  std::string cluster = "sim";
  std::array<std::string, 2> nodes{"n1", "n2"};
  std::string version = "sim";
};

class World final : public PowerGrid {
 public:
  static constexpr std::int64_t first_wall_ms = 1'700'000'000'000;  ///< the right civil time at which a run begins

  World(const Plan& plan, Recorder& recorder);

  [[nodiscard]] SimNode& node(int index) { return *nodes_[static_cast<std::size_t>(index)]; }
  void run_for(Duration duration) { scheduler.run_until(scheduler.now() + duration); }
  void record(TraceEvent event) { recorder.record(scheduler.now(), std::move(event)); }
  /// Schedules every fault of the plan.
  void schedule_faults();
  void apply(const Fault& fault);
  /// Ends every fault: links, devices, agents, disks, power, processes.
  void heal();
  /// The mains, or a person, give a node power again: by every supply. Nothing happens if it has power.
  void power_up(int index, Duration boot_time);
  /// The machine is broken: no switch brings it back before heal().
  void keep_dead(int index) { dead_[static_cast<std::size_t>(index)] = true; }
  /// Civil time as this node reads it: noise with option "clock", else right but for the steps that it took.
  [[nodiscard]] WallTime wall(int node);

  // PowerGrid
  void cut_power(int node, const std::string& why, Duration took, Duration retried) override;
  void restore_power(int node) override;
  [[nodiscard]] bool has_power(int node) const override;
  [[nodiscard]] std::string boot_of(int node) const override;

  const Plan& plan;
  Recorder& recorder;
  Scheduler scheduler;
  SimCorosync corosync;
  SimSbd sbd;
  SimFence fence;
  SimNotices notices;
  SimAdmin admin;
  SimKeys keys;
  SimDlm dlm{*this};
  Naming naming;                                  ///< must not change after the first boot
  std::string traced_config;                      ///< hash of the newest configuration in the trace
  std::map<std::string, std::uint64_t> coverage;  ///< "fault/state of the cluster" -> how often it came together

 private:
  void apply_node_fault(const Fault& fault, SimNode& node, Rng& rng);
  void apply_agent_fault(const Fault& fault, SimNode& node, Rng& rng);
  void break_agent(const Fault& fault, Rng& rng);
  void apply_link_fault(const Fault& fault, Rng& rng);
  void apply_device_fault(const Fault& fault);
  void flap_one_link(Duration until, Rng rng);
  void flap(Duration until, Rng rng);
  void lose_packets(Duration until, std::uint64_t percent, Rng rng);
  void change_on_both_sides(const Fault& fault, Rng& rng);
  void until_end_of(const Fault& fault, Scheduler::Task task);
  void start_on_both();
  void work_by_hand(const Fault& fault);
  [[nodiscard]] bool rests(int index);
  void move_by_hand(int to, std::uint64_t salt);
  void stall_duetd(const Fault& fault, int index);
  void damage_disk(const Fault& fault, SimNode& node);
  void shut_down(const Fault& fault, int index);
  /// False: it is no kind of shortage.
  bool apply_shortage(const Fault& fault, SimNode& node, Rng& rng);
  void set_next_version(int index, bool next);
  void end_blocking();
  void crash_again(const Fault& fault, int index, int times);
  void end_for_memory(Duration until, int index, Rng rng);

  std::array<bool, 2> dead_{};
  std::array<Duration, 2> clock_error_{};
  std::array<Duration, 2> strobe_until_{};  ///< each reading of the clock is another time
  const bool clock_is_noise_;
  Rng clock_noise_;
  std::array<std::unique_ptr<SimNode>, 2> nodes_;
  std::uint64_t healed_ = 0;  ///< ends of faults that began before the last heal() do nothing
};

}  // namespace duet::sim
