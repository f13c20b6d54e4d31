// SPDX-License-Identifier: Apache-2.0
// One drill of `duet crash-test`: what should come of a fault, and what came of it. Pure: fed with what the node that
// watches tells.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/shell/probe.hpp"
#include "core/message/ipc.hpp"
#include "core/message/machine.hpp"

namespace duet::cli {

/// A fault as --method names it.
struct DrillMethod {
  std::string_view name;
  DrillFault fault{};
  bool fenced = true;       ///< the other node has to fence it
  std::string_view effect;  ///< "its kernel panics"
};
[[nodiscard]] std::span<const DrillMethod> drill_methods();
[[nodiscard]] const DrillMethod* find_drill_method(std::string_view name);

/// What is told of a drill in the end. Times count from the fault.
struct DrillReport {
  std::string method;
  std::string target;
  std::string resource;           ///< of the method "resource"
  std::string observer;           ///< node that watched
  std::int64_t began_ms = 0;      ///< civil time of that node
  std::vector<ObjectId> stopped;  ///< what the fault took away
  std::vector<ClusterEvent> events;
  std::optional<std::int64_t> served_ms;  ///< the services of `stopped` served again
  std::optional<std::int64_t> whole_ms;   ///< both nodes were there, and nothing was wrong with them
  std::vector<std::string> fenced;        ///< names, one for each fencing
  std::int64_t looks = 0;                 ///< how often it was looked where everything runs
  std::set<ObjectId> twice;               ///< what was seen on both nodes then
  std::string probed;                     ///< address; empty: nobody asked the service itself
  ProbeFinding probe;
  std::vector<std::string> complaints;  ///< why it failed; empty: it passed
  std::set<ObjectId> promoted = {};     ///< those of `stopped` that were promoted
  std::string power_off = {};           ///< how long the fence device needed; empty: the test cannot tell
  std::int64_t power_off_ms = 0;
  std::int64_t safe_delay_ms = 0;  ///< the shortest priority-fencing-delay for the slowest recorded power-off
  bool delay_is_too_short = false;

  /// The resource of the event serves again: it has been started, or promoted if it was before.
  [[nodiscard]] bool serves_after(const ClusterEvent& event) const;
};

/// What is started on a node by the cluster, in the order of the configuration.
[[nodiscard]] std::vector<ObjectId> running_there(const ClusterView& view, NodeId node);

class DrillWatch {
 public:
  /// `before`: how it was when nothing had happened yet.
  DrillWatch(const DrillMethod& method, const ClusterView& before, NodeId target, const ObjectId& resource);

  /// The fault happens at this civil time of the node that watches.
  void begins(std::int64_t unix_ms) { report_.began_ms = unix_ms; }
  /// A later view, with the events that are new since the last one.
  void see(const ClusterView& view, const std::vector<ClusterEvent>& news);
  /// The fault had its effect, and all is as it should be again.
  [[nodiscard]] bool whole() const { return whole_; }
  /// The verdict. `probe`: what clients saw, if somebody looked.
  [[nodiscard]] DrillReport end(const std::string& probed, const ProbeFinding& probe);

 private:
  void take(const ClusterEvent& event);
  void find_recovery(const ClusterView& view);
  /// Whether the target had such an event since the fault.
  [[nodiscard]] bool saw(EventAction action, EventResult result) const;
  void judge_fencing();
  void judge_service();

  const DrillMethod& method_;
  NodeId target_;
  DrillReport report_;
  std::set<ObjectId> down_;               ///< what does not run because of the fault
  std::set<std::string> old_fencings_;    ///< ids of those before the fault
  std::map<std::string, NodeId> fenced_;  ///< by id
  bool back_ = false;                     ///< the node, or the resource
  bool whole_ = false;
  bool moved_back_ = false;
  std::set<std::pair<ObjectId, NodeId>> copies_;  ///< where each resource has run since the fault
  int more_interruptions_ = 0;
  std::string trouble_;  ///< why it is not whole, as the status says
};

}  // namespace duet::cli
