// SPDX-License-Identifier: Apache-2.0
// From a view to the status: puts the parts together.
#include "core/health/status_model.hpp"

#include <algorithm>

#include "core/base/concat.hpp"
#include "core/base/invariant.hpp"
#include "core/health/clones.hpp"
#include "core/health/slow_stops.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/options.hpp"
#include "core/policy/plan.hpp"

namespace duet {

namespace {

void count(StatusModel& model, const ItemStatus& item) {
  ++model.instances;
  if (item.disabled) ++model.disabled;
  if (item.blocked) ++model.blocked;
}

void add_resources(const ClusterView& view, const Plan& plan, StatusModel& model) {
  const ClusterConfig& config = view.effective;
  std::vector<std::string_view> done;
  for (const auto& primitive : config.primitives) {
    if (const Clone* clone = config.clone_around(primitive.id)) {
      if (std::ranges::contains(done, clone->id)) continue;
      done.push_back(clone->id);
      for (GroupStatus& instance : clone_status(view, plan, *clone)) model.resources.push_back(std::move(instance));
      continue;
    }
    const Group* owner = config.group_of(primitive.id);
    if (owner == nullptr) {
      model.resources.push_back({"", false, false, {primitive_status(view, plan, primitive)}});
      continue;
    }
    if (std::ranges::contains(done, owner->id)) continue;
    done.push_back(owner->id);
    GroupStatus group;
    group.id = owner->id;
    for (const auto& member : chained_members(view.effective, *owner)) {
      if (const Primitive* item = config.primitive(member)) group.items.push_back(primitive_status(view, plan, *item));
    }
    const auto all = [&](auto test) { return std::all_of(group.items.begin(), group.items.end(), test); };
    group.disabled = all([](const ItemStatus& item) { return item.disabled; });
    group.unmanaged = all([](const ItemStatus& item) { return !item.managed; });
    model.resources.push_back(std::move(group));
  }
  for (const auto& device : config.devices)
    model.resources.push_back({"", false, false, {device_status(view, device)}});
  for (const auto& group : model.resources) {
    for (const auto& item : group.items) count(model, item);
  }
}

/// A slow stop is no reason of the health: the stop may be wanted, and a change of health sends alerts.
void note_slow_stops(const ClusterView& view, StatusModel& model) {
  for (const SlowStop& stop : slow_stops(view)) {
    for (GroupStatus& group : model.resources) {
      for (ItemStatus& item : group.items) {
        if (item.id != stop.resource || !std::ranges::contains(item.nodes, stop.node)) continue;
        item.note += (item.note.empty() ? "" : "; ") + stop.outlook;
      }
    }
  }
}

/// A mixed pair is a normal step of an upgrade, so it leaves the health alone.
void add_versions(const ClusterView& view, StatusModel& model) {
  model.version = model.dc_version = view.version;
  model.mixed_versions = view.peer_minor != 0 && view.peer_minor != view.own_minor;
  if (!model.mixed_versions) return;
  const std::string_view release = release_of_minor(view.peer_minor);
  for (const Node& peer : view.effective.nodes) {
    if (peer.id == view.self) continue;
    if (model.dc == peer.name) model.dc_version = release.empty() ? "unknown" : release;
    const bool is_older = view.peer_minor < view.own_minor;
    model.warnings.push_back(concat(is_older ? peer.name : view.node_name, " runs an older version of duet (",
                                    is_older ? release : view.version, ") than ", is_older ? view.node_name : peer.name,
                                    ": newer features are unavailable until it is upgraded"));
  }
}

void add_warnings(const ClusterView& view, StatusModel& model) {
  const ClusterOptions options = cluster_options(view.effective);
  if (options.stonith_enabled && view.effective.devices.empty() && !is_stateless_pair(view.effective)) {
    model.warnings.emplace_back("No stonith devices and stonith-enabled is not false");
  }
}

}  // namespace

std::string_view to_string(Health health) {
  switch (health) {
    case Health::ok:
      return "OK";
    case Health::warning:
      return "WARNING";
    case Health::down:
      return "DOWN";
    case Health::unknown:
      return "UNKNOWN";
  }
  invariant_failed("Health out of range", __FILE__, __LINE__);
}

std::string_view to_string(NodeCondition state) {
  switch (state) {
    case NodeCondition::online:
      return "online";
    case NodeCondition::standby:
      return "standby";
    case NodeCondition::standby_active:
      return "standby (with active resources)";
    case NodeCondition::maintenance:
      return "maintenance";
    case NodeCondition::pending:
      return "pending";
    case NodeCondition::offline:
      return "OFFLINE";
    case NodeCondition::offline_standby:
      return "OFFLINE (standby)";
    case NodeCondition::offline_maintenance:
      return "OFFLINE (maintenance)";
    case NodeCondition::unclean_online:
      return "UNCLEAN (online)";
    case NodeCondition::unclean_pending:
      return "UNCLEAN (pending)";
    case NodeCondition::unclean_offline:
      return "UNCLEAN (offline)";
  }
  invariant_failed("NodeCondition out of range", __FILE__, __LINE__);
}

std::string_view to_string(RunState state) {
  switch (state) {
    case RunState::stopped:
      return "Stopped";
    case RunState::starting:
      return "Starting";
    case RunState::started:
      return "Started";
    case RunState::stopping:
      return "Stopping";
    case RunState::failed:
      return "FAILED";
    case RunState::unknown:
      return "UNKNOWN";
  }
  invariant_failed("RunState out of range", __FILE__, __LINE__);
}

std::string_view to_string(ItemFlag flag) {
  switch (flag) {
    case ItemFlag::unclean:
      return "UNCLEAN";
    case ItemFlag::disabled:
      return "disabled";
    case ItemFlag::blocked:
      return "blocked";
    case ItemFlag::maintenance:
      return "maintenance";
    case ItemFlag::unmanaged:
      return "unmanaged";
    case ItemFlag::failure_ignored:
      return "failure ignored";
  }
  invariant_failed("ItemFlag out of range", __FILE__, __LINE__);
}

Health health_of(Severity severity) {
  if (severity == Severity::error) return Health::down;
  if (severity == Severity::unknown) return Health::unknown;
  return severity == Severity::warning ? Health::warning : Health::ok;
}

Plan plan_of(const ClusterView& view) {
  return make_plan(
      PolicyInput{view.effective, view.state, view.quorate, view.unsafe.empty() ? "" : view.unsafe.front().text});
}

StatusModel status_model(const ClusterView& view, const Plan& plan) {
  StatusModel model;
  model.cluster = view.effective.name;
  model.from = view.node_name;
  model.quorate = view.quorate;
  model.waiting_for_all = view.waiting_for_all;
  model.solo = view.state.solo;
  model.now_unix_ms = view.now_unix_ms;
  model.commit = view.committed.position;
  model.changed_unix_ms = view.committed.unix_ms;
  const auto at = view.committed.author.find('@');
  model.changed_by = view.committed.author.substr(0, at);
  if (at != std::string::npos) model.changed_on = view.committed.author.substr(at + 1);
  model.changed_command = view.committed.command;
  const ClusterOptions options = cluster_options(view.effective);
  model.maintenance_mode = options.maintenance_mode;
  model.stonith_enabled = options.stonith_enabled;
  model.corosync_active = view.corosync_connected;
  model.executor_active = view.executor_connected;
  if (const auto dc = view.state.coordinator()) model.dc = view.effective.node_name(*dc);
  for (const auto& node : view.effective.nodes) model.nodes.push_back(node_status(view, node));
  add_resources(view, plan, model);
  note_slow_stops(view, model);
  model.failed_actions = failed_actions(view);
  for (const auto& location : view.effective.locations) {
    if (!location.score.is_minus_infinity()) continue;
    model.bans.push_back({location.id, location.resource, view.effective.node_name(location.node),
                          location.role == ResourceRole::promoted});
  }
  model.links_down = view.links_down;
  model.job = view.job;
  if (view.committed.unconfirmed) model.unconfirmed = view.committed.unconfirmed->since.index;
  add_fencing(view, model);
  add_versions(view, model);
  add_warnings(view, model);
  judge_health(view, plan, model);
  return model;
}

}  // namespace duet
