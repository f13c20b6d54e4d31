// SPDX-License-Identifier: Apache-2.0
// ScriptOrders: tells duet-execd which trackers to run and which state this node is in for the notify scripts, and
// publishes what it reports as node attributes. duet-execd remembers the calls, so this class has no history.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "core/model/config/scripts.hpp"
#include "core/node/config/attributes.hpp"

namespace duet::node {

class ScriptOrders : public Component {
 public:
  ScriptOrders(Services& services, AttributeStore& attributes) : Component{services}, attributes_{attributes} {}

  void reported(const ScriptReport& report) { reported_ = report.attributes; }
  void cleaned_up(const CleanupResource& request);
  /// Call before the AttributeStore is polled.
  void poll_trackers();
  /// Call while PlanStatus::is_new() tells whether the state has changed.
  void poll_states();

  void on_config_changed() override { is_outdated_ = true; }
  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_executor_lost() override { has_executor_ = false; }

 private:
  void read_config();
  void publish();
  [[nodiscard]] NotifyState state_for(const NotifyLine& line) const;

  AttributeStore& attributes_;
  bool has_executor_ = false;
  bool is_outdated_ = true;
  bool states_are_due_ = false;
  std::vector<Tracker> trackers_;
  std::vector<NotifyLine> lines_;
  std::set<std::string> names_;  ///< of the attributes that those have
  Attributes reported_;
  std::set<ObjectId> cleaned_;
  bool runs_trackers_ = false;
  NotifyStates sent_;
};

}  // namespace duet::node
