// SPDX-License-Identifier: Apache-2.0
// See drill_checks.hpp.
#include "cli/commands/drills/drill_checks.hpp"

#include <algorithm>
#include <functional>

#include "cli/commands/diagnosis/outlook.hpp"
#include "core/base/format.hpp"
#include "core/health/status_model.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/reports/finding_traits.hpp"
#include "core/policy/forecast.hpp"

namespace duet::cli {

namespace {

/// By a device that has answered this very node: that the other one reaches it helps nobody when it is gone.
bool can_fence(const ClusterView& view, const Node& target) {
  return std::any_of(view.devices.begin(), view.devices.end(), [&](const DeviceHealth& health) {
    const FenceDevice* device = view.effective.device(health.device);
    return health.node == view.self && health.known && health.healthy && device != nullptr &&
           device_covers(*device, target) && !lists_without(*device, target, view.state);
  });
}

Outcome<void> check_health(const ClusterView& view) {
  StatusModel status = status_model(view, plan_of(view));
  std::erase_if(status.reasons, std::not_fn(hinders_planned_work));
  if (status.reasons.empty()) return {};
  Failure unwell{.code = Exit::dangerous, .what = "cannot run a crash test while the cluster is unhealthy"};
  for (const Finding& reason : status.reasons) unwell.detail.push_back("  " + reason.text);
  unwell.fix = status.reasons.front().fix;
  return failure(std::move(unwell));
}

/// Asks the policy of duetd what would become of everything.
Outcome<void> check_take_over(const ClusterView& view, const Node& target) {
  ClusterState lost = view.state;
  const bool off = survives_loss(view.effective, lost, target.id);
  Simulation after;
  add_outlook(view, foresee(view, {.lost = {target.id}}), after);
  if (off && after.all_served()) return {};
  Failure alone{.code = Exit::dangerous,
                .what = formatted("{} could not take over everything from {}", view.node_name, target.name),
                .fix = "duet simulate --down=" + target.name};
  for (const Simulation::Place& place : after.places) {
    if (!place.before.empty() && place.after.empty()) alone.detail.push_back("  " + place.resource + ": " + place.why);
  }
  return failure(std::move(alone));
}

}  // namespace

Outcome<void> check_pair(const ClusterView& view, NodeId target) {
  const Node& node = *view.effective.node(target);
  if (view.self == target) {
    return failure(
        {.code = Exit::dangerous,
         .what = formatted("{} is this node: a crash test must be observed from the surviving node", node.name),
         .fix = "run the command on the other node"});
  }
  DUET_TRY(check_health(view));
  if (!can_fence(view, node)) {
    return failure({.code = Exit::dangerous,
                    .what = formatted("{} has not yet verified that it can fence {}", view.node_name, node.name),
                    .fix = "duet stonith status"});
  }
  return check_take_over(view, node);
}

}  // namespace duet::cli
