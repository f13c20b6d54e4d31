// SPDX-License-Identifier: Apache-2.0
// The power switches at the host, and the devices that work them. A node may have two supplies, each on a device of its
// own; it is off only when both are.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/message/exec.hpp"
#include "tests/sim/host_holds.hpp"
#include "tests/sim/plan.hpp"
#include "tests/sim/recorder.hpp"
#include "tests/sim/rng.hpp"
#include "tests/sim/scheduler.hpp"

namespace duet::sim {

class SimSbd;

/// The machines that hang on the switches.
class PowerGrid {
 public:
  virtual ~PowerGrid() = default;
  /// `took`: since the agent was called. `retried`: the part of that before the request reached the device.
  virtual void cut_power(int node, const std::string& why, Duration took, Duration retried) = 0;
  virtual void restore_power(int node) = 0;
  [[nodiscard]] virtual bool has_power(int node) const = 0;
  [[nodiscard]] virtual std::string boot_of(int node) const = 0;  ///< empty: off, or not booted yet
};

enum class DeviceFault : std::uint8_t { none, fails, hangs, slow, done_but_failed, host_down, lies };

class SimFence {
 public:
  /// Exit code, output. Called at most once; never when the device hangs.
  using Done = std::function<void(int, const std::string&)>;

  /// Runs a task after a delay, unless the agent has been killed by then.
  using InAgent = std::function<void(Duration, std::function<void()>)>;

  SimFence(Scheduler& scheduler, const Plan& plan, Recorder& recorder, PowerGrid& grid, SimSbd& sbd);

  /// A fence agent of `requester` runs. Device = parameter `address` (d1, d2), target = port, plug or nodename.
  void request(int requester, const RunFenceAgent& run, Done done, const InAgent& in_agent);

  /// Called when a node is told that a machine is on: with the node that asked, and the one that it asked about.
  std::function<void(int, int)> said_on = [](int, int) {};

  /// That run will be a routine query. Its answer is traced as a monitor's, so no checker accepts it as a proof.
  void expect_plug_check(int requester, std::uint64_t run) { plug_checks_.emplace(grid_.boot_of(requester), run); }
  /// From now on, the node's plugs are outlets that are off and supply nothing. No checker excuses the effects.
  void make_plug_stale(int node) { stale_plug_ = node; }
  [[nodiscard]] bool has_switched_stale_plug() const { return switched_stale_plug_; }

  void set_fault(const std::string& device, DeviceFault fault) { faults_[device] = fault; }
  /// The host's daemon dies with what it was asked to do: some of that is done, and nobody hears of it.
  void kill_host(const std::string& device) {
    ++deaths_[device];
    if (is_hypervisor(device)) holds_.restart();
  }
  [[nodiscard]] SimHolds& holds() { return holds_; }
  void set_network(int node, bool up) { network_[static_cast<std::size_t>(node)] = up; }
  [[nodiscard]] bool network(int node) const { return network_[static_cast<std::size_t>(node)]; }
  /// The node's questions for turns get lost, but not its other requests.
  void lose_turns(int node, bool lost) { loses_turns_[static_cast<std::size_t>(node)] = lost; }
  void repair();
  /// The host has orders that it has not carried out; perhaps nobody waits for them any more.
  [[nodiscard]] bool busy() const { return open_ != 0; }
  /// A late power-off has just struck. The next order would strike a machine that is powered on at once.
  [[nodiscard]] bool has_struck_late() const { return scheduler_.now() < suspect_until_; }
  /// Both supplies of a node: somebody pressed the button.
  void reset_switches(int node, bool on);
  [[nodiscard]] std::uint64_t switched_off() const { return switched_off_; }
  /// It has called a machine off that was running: out of the fault model (O1).
  [[nodiscard]] bool has_lied() const { return has_lied_; }

  /// Longest time that one power action takes while no fault is set.
  [[nodiscard]] Duration action_time() const { return plan_.ms("fence_ms") + slow_off_ + 100ms; }
  /// What the power-off of a live outlet takes beyond the other actions, on each device.
  [[nodiscard]] Duration slow_off() const { return slow_off_; }
  void make_quick() { slow_off_ = {}; }
  /// The longest time of a level whose devices each take as long as the slowest successful power-off so far.
  [[nodiscard]] Duration slowest_level() const { return longest_off_ * (two_supplies() ? 2 : 1); }

 private:
  struct Request {
    int requester = 0;
    std::string requester_boot;
    std::string device;
    std::string action;
    int target = -1;
    std::uint64_t run = 0;
    Duration asked{0};  ///< when the agent was called
    std::uint64_t deaths = 0;
    bool through_sbd = false;
    Duration retried{0};
    bool routine = false;
    std::optional<std::string> slowly_ends = {};  ///< the boot that was running when a slow power-off began
  };
  void send(Request request, Done done, const InAgent& in_agent);
  [[nodiscard]] DeviceFault fault(const std::string& device) const;
  [[nodiscard]] bool two_supplies() const { return plan_.option("topology") == 4; }
  [[nodiscard]] bool is_off(const Request& request) const;
  [[nodiscard]] bool is_hypervisor(const std::string& device) const;
  [[nodiscard]] bool answers_held(const Request& request, const Done& done);
  void ask_for_turn(const Request& request, const xvm::TurnQuestion& question, const Done& done,
                    const InAgent& in_agent);
  void ask_sbd(const Request& request, const Done& done);
  void execute(const Request& request, const Done& done);
  void lie(const Request& request, const Done& done);
  int act(const Request& request);
  void switch_off(const Request& request);
  void switch_on(const Request& request);
  void answer(const Request& request, const Done& done, int code, const std::string& output);

  Scheduler& scheduler_;
  const Plan& plan_;
  Recorder& recorder_;
  PowerGrid& grid_;
  SimSbd& sbd_;
  SimHolds holds_;
  Rng rng_;
  Rng routine_rng_;  ///< apart, so that the number of routine queries does not change the course of a fencing
  Rng turn_rng_;
  std::array<bool, 2> loses_turns_{};
  std::map<std::string, DeviceFault> faults_;
  std::map<std::string, std::uint64_t> deaths_;
  std::array<bool, 2> network_{true, true};
  std::map<std::pair<int, std::string>, bool> supply_off_;
  Duration slow_off_;
  Duration longest_off_{0};
  Duration suspect_until_{0};
  std::uint64_t switched_off_ = 0;
  std::uint64_t open_ = 0;
  bool has_lied_ = false;
  std::set<std::pair<std::string, std::uint64_t>> plug_checks_;  ///< boot and run
  int stale_plug_ = -1;
  bool switched_stale_plug_ = false;
};

}  // namespace duet::sim
