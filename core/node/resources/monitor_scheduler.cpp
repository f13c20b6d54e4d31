// SPDX-License-Identifier: Apache-2.0
// See monitor_scheduler.hpp.
#include "core/node/resources/monitor_scheduler.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/model/config/network_need.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/state/lost_carrier.hpp"
#include "core/node/resources/operations.hpp"
#include "core/policy/hang_recovery.hpp"

namespace duet::node {

namespace {

/// Two heartbeat intervals. Even with the 500 ms between polls, this is less than duet-execd waits for a carrier.
constexpr Duration carrier_silence = 2s;
/// The monitor interval of a unit that runs on the other node. That monitor exists only for hints to trigger it.
constexpr Duration stray_interval = 24h;

}  // namespace

void MonitorScheduler::poll() {
  const bool heard_before = std::exchange(hears_peer_, hears_peer());
  const bool reached_before = std::exchange(reaches_peer_, carrier_.is_peer_reached());
  if (!plan_status_.is_new() && hears_peer_ == heard_before && reaches_peer_ == reached_before) return;
  std::vector<MonitorDue> monitors = wanted_monitors(config_.effective(), state_, self());
  std::erase_if(monitors, [this](const MonitorDue& monitor) { return is_between_roles(monitor.resource); });
  Watches watches = watches_of_active(monitors);
  const bool outside = state_.node(self()).membership == Membership::absent || channel_.receives_snapshot();
  if (!outside) watch_idle(watches, monitors);
  update_watches(std::move(watches));
  // Outside the cluster the monitors continue as they are, and their results wait for the stream.
  if (outside) return;
  std::vector<WantedMonitor> wanted;
  for (const MonitorDue& monitor : monitors) {
    const Primitive& primitive = *config_.primitive(monitor.resource);
    RunAgent job = job_for(config_.effective(), primitive, step_.identity(), Action::monitor, monitor.interval);
    const auto role = monitor.extra.find("role");
    if (role != monitor.extra.end() && state_.resources.at(primitive.id).cloned) job.meta["role"] = role->second;
    job.check_level = monitor.check_level;
    wanted.push_back({std::move(job), monitor.start_delay});
  }
  software_.add_to(wanted);
  executor_.forget_all_but([this](const ObjectId& resource) { return resources_.is_configured(resource); });
  executor_.want_monitors(std::move(wanted), now());
}

/// Whether the local instance is in a role change, or is demoted and about to be stopped.
bool MonitorScheduler::is_between_roles(const ObjectId& id) {
  const ResourceState& resource = state_.resources.at(id);
  if (is_changing_role(resource, self())) return true;
  if (resource.last_promoted != self() || resource.on.at(self()).promotion != Promotion::none) return false;
  const std::vector<PlannedOp>& planned = planner_.plan().operations;
  const auto is_busy = [](const auto& item) {
    return std::ranges::any_of(item.second.on, [](const auto& place) { return place.second.pending.has_value(); });
  };
  // With nothing under way, the stop waits for a fencing or an administrator.
  if (std::ranges::none_of(planned, &PlannedOp::ready) && std::ranges::none_of(state_.resources, is_busy)) return false;
  return std::ranges::any_of(planned, [&](const PlannedOp& op) {
    return op.resource == id && op.node == self() && op.action == Action::stop;
  });
}

/// A lost carrier counts while the peer's messages arrive. If the cluster's own cable was pulled, a failure would count
/// against this node in the choice of the survivor; and without a peer only an unfenced service can move.
bool MonitorScheduler::hears_peer() const {
  const auto other = config_.peer();
  const auto heard = other ? peer_.last_heard(*other) : std::nullopt;
  return heard && now() - *heard < carrier_silence;
}

Attributes MonitorScheduler::check_of(const Primitive& primitive, const ResourceOnNode& on) const {
  Attributes settings = check_settings_in_role(config_.effective(), primitive, on.promotion != Promotion::none);
  if ((hears_peer_ || stateless_.could_peer_take(primitive.id)) && checks_carrier(primitive))
    settings.emplace(check_carrier_name, carrier_.moves_at_once(primitive) ? carrier_at_once : "true");
  if (on.activity == Activity::running && restarts_if_hung(config_.effective(), state_, primitive, self()))
    settings.emplace(restart_if_hung_name, "true");
  return settings;
}

/// A hint makes a monitor run at once, so a resource without a monitor is not watched.
MonitorScheduler::Watches MonitorScheduler::watches_of_active(const std::vector<MonitorDue>& monitors) const {
  Watches watches;
  for (const MonitorDue& monitor : monitors) {
    const Primitive& primitive = *config_.primitive(monitor.resource);
    const ResourceOnNode& on = *state_.find(primitive.id, self());
    Attributes check = check_of(primitive, on);
    // A failed resource is monitored only if it is unmanaged. Without its check it would seem to have recovered.
    if (on.activity != Activity::running && (on.activity != Activity::failed || check.empty())) continue;
    // With a migration-threshold the start period is not lengthened, so failures count at the configured rate.
    const bool slows_down =
        on.unanswered_starts > 0 && !resource_options(config_.effective(), primitive).has_migration_threshold;
    watches.emplace(primitive.id, WatchResource{primitive.id, primitive.agent, primitive.parameters, std::move(check),
                                                false, slows_down ? on.unanswered_starts : 0});
  }
  return watches;
}

bool MonitorScheduler::would_be_second_copy(const Primitive& primitive) const {
  const auto other = config_.peer();
  const ResourceOnNode* there = other ? state_.find(primitive.id, *other) : nullptr;
  return there != nullptr && there->activity == Activity::running && !state_.resources.at(primitive.id).cloned &&
         !is_left_alone(config_.effective(), config_.options(), primitive.id, self()) &&
         !node_options(*config_.effective().node(*other)).maintenance;
}

/// Watches units and addresses that might be started a second time, and failed addresses whose network might return.
void MonitorScheduler::watch_idle(Watches& watches, std::vector<MonitorDue>& monitors) const {
  for (const Primitive& primitive : config_.effective().primitives) {
    const bool unit = primitive.agent.may_be_unit();
    const bool may_stray = unit || primitive.agent.address_parameter() != nullptr;
    const bool needs_network = !unit && network_need(primitive.agent, primitive.parameters);
    if (!may_stray && !needs_network) continue;
    const ResourceOnNode* on = state_.find(primitive.id, self());
    if (on == nullptr || !is_idle(*on) || !on->probed || on->pending) continue;
    const bool must_stay_away = may_stray && !on->unavailable && would_be_second_copy(primitive);
    const bool awaits_network = needs_network && !on->failures.empty();
    if (!must_stay_away && !awaits_network) continue;
    watches.emplace(primitive.id, WatchResource{primitive.id, primitive.agent, primitive.parameters, {}, true});
    if (unit && !std::ranges::contains(monitors, primitive.id, &MonitorDue::resource)) {
      monitors.push_back({primitive.id, stray_interval, {}, stray_interval, 0, {}});
    }
  }
}

void MonitorScheduler::update_watches(Watches wanted) {
  if (!executor_.is_connected()) return;
  const auto content = [](const WatchResource& one) {
    return std::tie(one.agent, one.parameters, one.check, one.stopped, one.unanswered_starts);
  };
  for (const auto& [id, watch] : wanted) {
    const auto known = watched_.find(id);
    if (known == watched_.end() || content(known->second) != content(watch)) step_.execute(watch);
  }
  for (const auto& [id, watch] : watched_) {
    if (!wanted.contains(id)) step_.execute(UnwatchResource{id});
  }
  watched_ = std::move(wanted);
}

void MonitorScheduler::on_executor_connected(const ExecWelcome& /*welcome*/) {
  watched_.clear();
  plan_status_.treat_as_new();
}

}  // namespace duet::node
