// SPDX-License-Identifier: Apache-2.0
// See services.hpp.
#include "cli/change/waiting/services.hpp"

#include <algorithm>

#include "cli/change/waiting/wait.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/health/clones.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/options/service_check.hpp"
#include "core/policy/monitors.hpp"

namespace duet::cli {

namespace {

/// How long a state must last to be believed. systemd calls a simple unit started before its program has tried to bind.
constexpr Duration believed_after = 1s;
/// After a start that was expected to fail. An address without a carrier fails only after 3 s.
constexpr Duration doubted_for = 5s;
/// After the first failure, the other node may still take over.
constexpr int failures_to_give_up = 2;

/// Why the resource's check has not passed on that node. Empty if it has, or if no check runs there.
std::string awaited_check(const ClusterView& view, const ObjectId& id, NodeId node) {
  const Fitness& fitness = view.state.node(node).fitness;
  const bool promoted = view.state.find(id, node)->promotion != Promotion::none;
  if (check_settings_in_role(view.effective, *view.effective.primitive(id), promoted).empty() ||
      !std::ranges::contains(wanted_monitors(view.effective, view.state, node), id, &MonitorDue::resource))
    return {};
  if (const auto verdict = fitness.check_of(id)) return std::string{*verdict};
  return fitness.lacks(Ability::check) ? "" : "its check has not passed yet";
}

struct Awaited {
  std::vector<ObjectId> ids;
  std::set<ObjectId> promoted = {};  ///< these must have a promoted instance too
  bool everywhere = false;           ///< it is not enough that one instance of a clone has passed its check
  bool needs_proof = true;           ///< a check that cannot run is awaited too
  Duration steady = believed_after;  ///< so long must they be up
};

struct Outage {
  ObjectId resource;
  std::string why;
  bool may_end = false;  ///< without a step of the cluster
};

std::optional<Outage> first_outage(const ClusterView& view, const Plan& plan, const Awaited& wanted, const Goal& goal) {
  for (const ObjectId& id : goal.ids) {
    const std::vector<NodeId> nodes = serving_nodes(view, id);
    if (nodes.empty()) return Outage{id, stopped_reason(view, plan, id)};
    const auto role = plan.promotion.find(id);
    if (role != plan.promotion.end() && wanted.promoted.contains(id) && promoted_nodes(view, id).empty() &&
        !resource_options(view.effective, *view.effective.primitive(id)).unpromoted &&
        clone_options(view.effective, id)->promoted_max > 0)
      return Outage{id, "it is not promoted: " + role->second.why.text, true};
    const auto is_awaited = [&](NodeId node) {
      const bool cannot_run = view.state.node(node).fitness.is_uncheckable(id);
      return (wanted.needs_proof || !cannot_run) && !awaited_check(view, id, node).empty();
    };
    const auto awaited = std::ranges::find_if(nodes, is_awaited);
    if (wanted.everywhere ? awaited != nodes.end() : std::ranges::all_of(nodes, is_awaited))
      return Outage{id, awaited_check(view, id, *awaited), true};
  }
  return std::nullopt;
}

Outcome<void> await_serving(Shell& shell, const Awaited& wanted, Duration limit) {
  const Instant began = shell.machine().now();
  Instant since = began;
  bool was_down = false;
  std::map<ResourceAt, std::int32_t> fail_counts;
  std::map<ObjectId, int> failures;
  for (Duration pause{0};; pause = 250ms) {
    const auto fresh = DUET_TRY(shell.refresh(pause));
    const ClusterView& view = *fresh;
    Goal goal;
    for (const auto& [id, resource] : view.state.resources) {
      if (!std::ranges::contains(wanted.ids, id) || is_meant_to_stop(view.effective, id)) continue;
      goal.ids.push_back(id);
      for (const auto& [node, on] : resource.on) {
        std::int32_t& known = fail_counts.try_emplace({id, node}, on.fail_count()).first->second;
        if (std::exchange(known, on.fail_count()) < on.fail_count()) ++failures[id];
      }
    }
    if (goal.ids.empty()) return {};
    const Plan plan = plan_of(view);
    const auto outage = first_outage(view, plan, wanted, goal);
    const bool is_working = standing(view, plan, goal).progress == Progress::working;
    const Instant now = shell.machine().now();
    if (std::exchange(was_down, outage.has_value()) != outage.has_value() || is_working) since = now;
    const bool lasts = now - since >= believed_after;
    const bool is_late = now - began >= limit;
    if (!outage && !is_working && (is_late || now - since >= wanted.steady)) return {};
    if (!outage && is_late)
      return failure(
          {.code = Exit::timeout, .what = "the services are still moving or restarting", .fix = "duet status"});
    if (!outage) continue;
    const bool is_final = (lasts && !outage->may_end) || failures[outage->resource] >= failures_to_give_up;
    if (!is_final && !is_late) continue;
    return failure({.code = is_final ? Exit::failed : Exit::timeout,
                    .what = formatted("the change was made, but {} is down", outage->resource),
                    .why = escape_line(outage->why, 400),
                    .fix = "duet why " + outage->resource,
                    .subject = outage->resource});
  }
}

}  // namespace

Outcome<void> await_services(Shell& shell, const Invocation& call, const ClusterView& before, const Outlook& outlook,
                             Duration limit) {
  Awaited wanted{.ids = outlook.to_serve, .needs_proof = would_refuse(shell, call, Check::service, Weight::doubt)};
  if (std::ranges::none_of(outlook.steps, &Step::starts)) wanted.steady = 0s;
  if (std::ranges::any_of(outlook.steps, [](const Step& step) { return step.fails.has_value(); }))
    wanted.steady = doubted_for;
  for (const ObjectId& id : wanted.ids) {
    if (!promoted_nodes(before, id).empty()) wanted.promoted.insert(id);
  }
  return await_serving(shell, wanted, limit);
}

Outcome<void> await_checks(Shell& shell, const std::vector<ObjectId>& ids, Duration limit) {
  return await_serving(shell, {.ids = ids, .everywhere = true}, limit);
}

}  // namespace duet::cli
