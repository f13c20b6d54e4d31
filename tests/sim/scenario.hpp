// SPDX-License-Identifier: Apache-2.0
// The course of one run: set-up, safety phase with all faults of the plan, healing, then the liveness phase: one
// directed fault after the other from a state that is known to be good, each with the bounds of invariants.md
// section 4.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <set>
#include <string>
#include <vector>

#include "tests/sim/world.hpp"

namespace duet::sim {

class Scenario {
 public:
  explicit Scenario(World& world);
  /// Until the plan's virtual time is over, or a checker has stopped the world.
  void run();
  /// Only the set-up and the faults up to this time.
  void run_until(Duration end);

 private:
  struct Bounds {
    Duration detect;     ///< D
    Duration delay{0};   ///< W of the node that is not favoured
    Duration fence;      ///< F
    Duration repeat{0};  ///< what F gains if the target still sends after the request
    Duration start;      ///< S: every start after the other, and the stops before them
    Duration own;        ///< Q
    [[nodiscard]] Duration take_over() const { return detect + delay + fence + start + own; }
  };

  void set_up();
  void configure();
  void heal_and_converge();
  /// Heals until nothing that was broken goes on: both nodes run everything, no agent hangs. Not longer than a hanging
  /// agent or a leave may take.
  void heal_for_good();
  [[nodiscard]] bool calm();
  [[nodiscard]] bool is_fencing();
  [[nodiscard]] bool both_joined();
  Duration await_join();
  /// From now on L3 counts: both joined in time; then the administrator tidies up if `clean`, and all is well in time.
  void converge(bool clean);
  bool end_fork();
  void wait_for_fence_agents(int node);
  bool manage_again();
  void liveness();
  void run_for(Duration duration) { world_.run_for(duration); }
  [[nodiscard]] bool over() const;

  // -- experiments (each leaves the world healed)
  void node_dies();
  void link_is_cut();
  void plug_is_stale();
  void stop_fails();
  void stop_fails_without_fencing();
  void device_returns_late();
  void duetd_dies();
  void execd_dies();
  void handle_breaks();
  void both_lose_power();
  void leaves_cleanly();
  void resource_dies();
  void describe_resources_anew();
  void short_freeze();
  void change_on_trial();
  void disk_is_full();
  void device_is_measured();
  void survivor_cannot_store(Rng& rng);
  /// Whether a resource that dies is simply restarted.
  [[nodiscard]] bool restarts_failures();

  // -- expectations for the checkers
  void announce(const std::string& experiment);
  void expect(const std::string& rule, const std::string& what, TraceText more = {});
  void expect_resources(const std::string& rule, const std::set<NodeId>& up);
  /// Into the story: what the coordinator's policy has in mind, with its reasons.
  void tell_plan();
  void expect_converged(const std::string& rule);
  void expect_shown(int node, const std::string& what, const std::function<bool(const ClusterView&)>& shown);
  /// Returns the fencing delay, after checking that both nodes have it and that the devices have given reason for it.
  Duration checked_delay();
  [[nodiscard]] bool fences_through_sbd();
  void expect_quiet(const std::string& rule, Duration since);

  /// Puts the busy node into standby while its stops fail; returns its index.
  int leave_with_failing_stops();
  void end_standby(int node);
  [[nodiscard]] bool has_rule(const std::string& action, std::initializer_list<OnFail> rules);
  [[nodiscard]] int busy_node();  ///< the one that runs something, else 0
  /// As an administrator sees it on the node with the newest configuration.
  [[nodiscard]] const ConfigEntry* newest();
  [[nodiscard]] const ClusterConfig* config();
  [[nodiscard]] Duration longest_monitor();
  /// Another one each time; no resource is restarted for it.
  [[nodiscard]] AdminRequest harmless_change();
  void ask_anybody(const AdminRequest& request, const std::string& what);

  World& world_;
  Rng rng_;
  Rng further_;  ///< of the experiments that were added later
  int harmless_ = 0;
  Bounds bounds_;
};

}  // namespace duet::sim
