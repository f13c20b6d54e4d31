// SPDX-License-Identifier: Apache-2.0
// See script_orders.hpp.
#include "core/node/resources/script_orders.hpp"

#include <algorithm>
#include <utility>

#include "core/base/text.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/state/script_state.hpp"

namespace duet::node {

void ScriptOrders::cleaned_up(const CleanupResource& request) {
  if (request.node.value_or(self()) != self()) return;
  const ClusterConfig& config = config_.effective();
  for (const NotifyLine& line : lines_) {
    if (!request.id || outermost(config, *request.id) == outermost(config, line.owner)) cleaned_.insert(line.owner);
  }
}

void ScriptOrders::poll_trackers() {
  if (!has_executor_) return;
  if (std::exchange(is_outdated_, false)) read_config();
  // A clean leave deletes the attributes.
  if (!step_.is_shutting_down()) publish();
}

void ScriptOrders::read_config() {
  trackers_ = trackers_of(config_.effective());
  lines_ = notify_lines(config_.effective());
  states_are_due_ = true;
  names_.clear();
  for (const NotifyLine& line : lines_) names_.insert(notify_failure_name(line.owner));
  RunTrackers order;
  for (const Tracker& tracker : trackers_) {
    names_.insert(tracker.attribute());
    std::string verdict = attributes_.own_value(tracker.attribute());
    // Not for a tracker that is added later, which would stop a healthy service.
    if (verdict.empty() && tracker.test.contains("init-fail") && state_.node(self()).membership != Membership::joined)
      verdict = TrackerVerdict{TrackerVerdict::Kind::fails, initial_failure}.text();
    order.trackers.push_back({tracker.attribute(), tracker.test, std::move(verdict)});
  }
  std::erase_if(reported_, [this](const auto& item) { return !names_.contains(item.first); });
  for (const std::string& name : attributes_.own_names()) {
    if (is_script_attribute(name) && !names_.contains(name)) attributes_.set_own(name, "");
  }
  if (std::exchange(runs_trackers_, !trackers_.empty()) || runs_trackers_) step_.execute(std::move(order));
}

/// At every poll, so that a value which somebody else has written does not last.
void ScriptOrders::publish() {
  for (const auto& [name, value] : reported_) {
    if (names_.contains(name)) attributes_.set_own(name, value);
  }
}

void ScriptOrders::poll_states() {
  const bool is_due =
      std::exchange(states_are_due_, false) || plan_status_.is_new() || step_.is_shutting_down() || !cleaned_.empty();
  if (!has_executor_ || !is_due) return;
  NotifyStates order;
  for (const NotifyLine& line : lines_) order.states.push_back(state_for(line));
  if (order == sent_ && cleaned_.empty()) return;
  sent_ = order;
  for (NotifyState& one : order.states) one.forgets_failure = cleaned_.contains(one.resource);
  cleaned_.clear();
  step_.execute(std::move(order));
}

NotifyState ScriptOrders::state_for(const NotifyLine& line) const {
  const ClusterConfig& config = config_.effective();
  // Until its join, a node has only the peer's opinion of what it runs.
  if (state_.node(self()).membership != Membership::joined) return {line.owner};
  const std::string state{notified_state(config, state_, trackers_, line.owner, self(), step_.is_shutting_down())};
  if (state.empty() || !runs_notify_scripts(config)) return {line.owner, state};
  const auto is_paused = [&](const ObjectId& id) { return is_left_alone(config, config_.options(), id, self()); };
  if (std::ranges::all_of(primitives_of(config, line.owner), is_paused)) return {line.owner};
  const auto script = [&](const std::string& key) { return line.scripts.contains(key) ? line.scripts.at(key) : ""; };
  const int priority = line.is_group ? 0 : notified_priority(config, state_, trackers_, line.owner, self());
  return {line.owner,
          state,
          script(ascii_lower(state)),
          script("any"),
          {line.is_group ? "GROUP" : "INSTANCE", line.label, state, std::to_string(priority)}};
}

void ScriptOrders::on_executor_connected(const ExecWelcome& /*welcome*/) {
  has_executor_ = true;
  is_outdated_ = true;
  runs_trackers_ = false;
  sent_ = {};
}

}  // namespace duet::node
