// SPDX-License-Identifier: Apache-2.0
// See monitor_scheduler.hpp.
#include "core/node/monitor_scheduler.hpp"

#include <set>

#include "core/node/operations.hpp"

namespace duet::node {

void MonitorScheduler::poll() {
  if (!plan_status_.is_new()) return;
  const std::vector<MonitorDue> monitors = wanted_monitors(config_.effective(), state_, self());
  update_watches(monitors);
  // Outside the cluster the monitors continue as they are, and their results wait for the stream.
  if (state_.node(self()).membership == Membership::absent || channel_.receives_snapshot()) return;
  std::vector<WantedMonitor> wanted;
  for (const MonitorDue& monitor : monitors) {
    const Primitive& primitive = *config_.effective().primitive(monitor.resource);
    RunAgent job = job_for(config_.effective(), primitive, step_.identity(), Action::monitor, monitor.interval);
    const auto role = monitor.extra.find("role");
    if (role != monitor.extra.end() && state_.resources.at(primitive.id).cloned) job.meta["role"] = role->second;
    job.check_level = monitor.check_level;
    wanted.push_back({std::move(job), monitor.start_delay});
  }
  executor_.forget_all_but([this](const ObjectId& resource) { return resources_.is_configured(resource); });
  executor_.want_monitors(std::move(wanted), now());
}

/// A hint makes a monitor run at once, so a resource without a monitor is not watched.
void MonitorScheduler::update_watches(const std::vector<MonitorDue>& monitors) {
  if (!executor_.is_connected()) return;
  std::set<ObjectId> wanted;
  for (const MonitorDue& monitor : monitors) {
    const ObjectId& id = monitor.resource;
    const ResourceOnNode* on = state_.find(id, self());
    if (on == nullptr || on->activity != Activity::running || !wanted.insert(id).second) continue;
    const Primitive& primitive = *config_.effective().primitive(id);
    const auto known = watched_.find(id);
    if (known != watched_.end() && known->second.agent == primitive.agent &&
        known->second.parameters == primitive.parameters) {
      continue;
    }
    const WatchResource watch{id, primitive.agent, primitive.parameters};
    step_.execute(watch);
    watched_.insert_or_assign(id, watch);
  }
  std::erase_if(watched_, [&](const auto& item) {
    if (wanted.contains(item.first)) return false;
    step_.execute(UnwatchResource{item.first});
    return true;
  });
}

void MonitorScheduler::on_executor_connected(const ExecWelcome& /*welcome*/) {
  watched_.clear();
  plan_status_.treat_as_new();
}

}  // namespace duet::node
