// SPDX-License-Identifier: Apache-2.0
// The cluster of docs/start/tutorial.md in the simulator, and the faults that the tutorial inflicts on it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tests/sim/world.hpp"

namespace duet::tour {

inline constexpr int server1 = 0;
inline constexpr int server4 = 1;

class Pair {
 public:
  Pair();

  /// Boots both nodes and creates the resources of examples/haproxy-pair/cluster.sh.
  void set_up();
  /// `words` are those of sim::command_request(), and `typed` is the same command as the history shows it.
  void command(int node, const std::string& words, const std::string& typed);
  /// `symptom` is what the node's executor notices.
  void break_resource(int node, const ObjectId& resource, const std::string& symptom);
  void cut_power(int node);
  /// The cable stays out until the node is powered off, as in the demo.
  void unplug(int node);
  void stop_fence_host();
  /// Starts the fence host and every node that is off.
  void repair();
  void run_for(Duration duration) { world_.run_for(duration); }

  /// Checks the simulated machines, not the status: the group must run on this node only, or nowhere.
  void expect_group_on(std::optional<int> node);
  /// The first violated invariant, refused command or unmet expectation.
  [[nodiscard]] std::optional<std::string> failure() const;

  [[nodiscard]] std::int64_t now_unix_ms() { return world_.wall(server1).unix_ms; }
  /// The node's duetd must run.
  [[nodiscard]] ClusterView view(int node);
  [[nodiscard]] std::vector<ClusterEvent> events(int node) { return core(node).events(0); }

 private:
  [[nodiscard]] const NodeCore& core(int node);
  void submit(int node, AdminRequest request, const std::string& what, const std::string& target);
  void announce(const std::string& fault, const std::string& target);
  void set_cable(int node, bool plugged);
  void notify(int listener, int about, xvm::Notice notice);
  void report_readiness();

  sim::Plan plan_;
  checker::Suite suite_;
  sim::Recorder recorder_{suite_, nullptr, nullptr};
  sim::World world_{plan_, recorder_};
  bool fence_host_runs_ = true;
  std::optional<std::string> failure_;
};

}  // namespace duet::tour
