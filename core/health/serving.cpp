// SPDX-License-Identifier: Apache-2.0
// See serving.hpp.
#include "core/health/serving.hpp"

#include <algorithm>
#include <set>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/agent_reports.hpp"
#include "core/health/clones.hpp"
#include "core/health/shared_ports.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/temporary_stop.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/state/readiness.hpp"
#include "core/model/state/reference_node.hpp"
#include "core/policy/check_state.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/hang_recovery.hpp"
#include "core/policy/monitors.hpp"
#include "core/policy/plan.hpp"
#include "core/policy/start_retry.hpp"

namespace duet {

namespace {

bool is_running_on(const ClusterState& state, const ObjectId& id, NodeId node) {
  const ResourceOnNode* on = state.find(id, node);
  return on != nullptr && on->activity == Activity::running && state.node(node).membership == Membership::joined;
}

/// Why a running resource's check has not passed on `node`. Empty if it has passed, or if no result is expected there.
std::string_view silence_of(const ClusterView& view, const Primitive& primitive, NodeId node) {
  const ResourceOnNode& on = *view.state.find(primitive.id, node);
  const Fitness& fitness = view.state.node(node).fitness;
  if (on.pending || check_settings_in_role(view.effective, primitive, on.promotion != Promotion::none).empty())
    return {};
  if (const auto verdict = fitness.check_of(primitive.id)) return *verdict;
  return fitness.lacks(Ability::check) ? "" : "its check has not passed yet";  // that lack is reported separately
}

/// Clients reach the instance beside the address, however well the other one answers.
bool is_beside_follower(const ClusterView& view, const ObjectId& id, NodeId node) {
  return std::ranges::any_of(view.effective.primitives, [&](const Primitive& one) {
    return is_running_on(view.state, one.id, node) &&
           std::ranges::contains(followed_clones(view.effective, one.id), id);
  });
}

bool hangs_on(const ClusterState& state, const ObjectId& id, NodeId node) {
  return std::ranges::contains(state.node(node).fitness.hung, id);
}

/// The first checks after a start may fail harmlessly. After a resource failure, they show that it is still down.
Severity level_of_silence(const ClusterView& view, const ObjectId& id, NodeId node) {
  if (view.state.node(node).fitness.is_mute(id) && is_beside_follower(view, id, node)) return Severity::error;
  const ResourceState& resource = view.state.resources.at(id);
  const bool has_failed =
      !resource.on.at(node).failures.empty() ||
      std::ranges::any_of(resource.on, [](const auto& on) { return on.second.unanswered_starts > 0; });
  const auto answers_on = [&](NodeId other) {
    return is_running_on(view.state, id, other) && silence_of(view, *view.effective.primitive(id), other).empty();
  };
  const bool has_verdict = view.state.node(node).fitness.check_of(id).has_value();
  const bool is_promoted = resource.on.at(node).promotion != Promotion::none;
  return has_failed && has_verdict && (is_promoted || std::ranges::none_of(view.state.joined(), answers_on))
             ? Severity::error
             : Severity::warning;
}

void add_silent_services(const ClusterView& view, std::vector<Finding>& reasons) {
  if (!has_service_checks(view.effective)) return;
  for (const NodeId node : view.state.joined()) {
    // Without a recurring monitor, as in maintenance, no check runs.
    for (const MonitorDue& monitor : wanted_monitors(view.effective, view.state, node)) {
      if (!is_running_on(view.state, monitor.resource, node)) continue;
      const std::string_view why = silence_of(view, *view.effective.primitive(monitor.resource), node);
      if (why.empty()) continue;
      reasons.push_back(
          {Code::resource_not_answering, level_of_silence(view, monitor.resource, node), monitor.resource,
           view.effective.node_name(node),
           formatted("{} does not answer on {}: {}", monitor.resource, view.effective.node_name(node), why),
           formatted("on {}: journalctl -e", view.effective.node_name(node))});
    }
  }
}

/// Removes maintenance=true or is-managed=false wherever the members of `id` inherit it from.
std::string release_command(const ClusterConfig& config, const ObjectId& id, bool maintenance) {
  const std::string option = maintenance ? "maintenance" : "is-managed";
  const auto holds = [&](const Attributes& meta) {
    return meta.contains(option) && parse_bool(meta.at(option)) == maintenance;
  };
  std::vector<std::string> commands;
  const auto release = [&](const auto* owner) {
    if (owner == nullptr || !holds(owner->meta)) return;
    std::string command =
        maintenance ? formatted("duet resource meta {} maintenance=", owner->id) : "duet resource manage " + owner->id;
    commands.push_back(std::move(command));
  };
  const std::vector<ObjectId> members = primitives_of(config, id);
  for (const ObjectId& member : members) release(config.primitive(member));
  release(config.group_of(members.front()));
  release(config.clone_around(members.front()));
  if (holds(config.resource_defaults)) commands.push_back(formatted("duet resource defaults update {}=", option));
  return join(commands, " && ");
}

/// Adds the reasons for a resource that is unmanaged, in maintenance, or disabled and failed.
void add_left_alone(const ClusterView& view, const GroupStatus& group, const ItemStatus& item,
                    std::vector<Finding>& reasons) {
  const Primitive* primitive = view.effective.primitive(item.id);
  if (primitive == nullptr || item.should_run) return;
  const ResourceOptions options = resource_options(view.effective, *primitive);
  const std::string where = item.nodes.empty() ? "" : " on " + item.nodes.front();
  const std::string name = group.unmanaged ? outermost(view.effective, item.id) : item.id;
  if (options.maintenance) {
    reasons.push_back({Code::resource_maintenance, Severity::warning, name, "",
                       formatted("{} is in maintenance: it is neither monitored nor moved", name),
                       release_command(view.effective, name, /*maintenance=*/true)});
  } else if (!options.managed) {
    if (!item.disabled && (item.failed || (group.clone.empty() && item.role == RunState::stopped))) {
      reasons.push_back({Code::resource_not_recovered, Severity::error, item.id, item.first_node(),
                         formatted("{} {}, and is not recovered because it is unmanaged", item.id,
                                   item.failed ? "failed" + where : "is stopped"),
                         release_command(view.effective, name, /*maintenance=*/false)});
    }
    reasons.push_back({Code::resource_unmanaged, Severity::warning, name, "",
                       formatted("{} is unmanaged: it is neither restarted nor moved", name),
                       release_command(view.effective, name, /*maintenance=*/false)});
  }
  if (item.failed && (options.managed || item.disabled)) {
    reasons.push_back({Code::resource_failed, Severity::warning, item.id, item.first_node(),
                       formatted("{} failed{}", item.id, where), "duet why " + item.id});
  }
}

/// A service that the cluster leaves alone is not recovered when its node is lost. Once that node is known to be off,
/// the service is stopped. Without a last node it may be new, and wait for the end of the maintenance as intended.
std::optional<Finding> unattended_loss(const ClusterView& view, const GroupStatus& group) {
  if (!group.clone.empty() || cluster_options(view.effective).stop_all_resources) return std::nullopt;
  for (const ItemStatus& item : group.items) {
    const Primitive* primitive = view.effective.primitive(item.id);
    const auto state = view.state.resources.find(item.id);
    if (primitive == nullptr || state == view.state.resources.end() || item.managed || item.disabled) continue;
    const ResourceOptions options = resource_options(view.effective, *primitive);
    const bool is_unmanaged = !options.managed && !options.maintenance;
    const std::string name = !group.id.empty() && &item == &group.items.front() ? group.id : item.id;
    if (item.role == RunState::unknown && item.has(ItemFlag::unclean)) {
      return Finding{Code::resource_not_recovered,
                     Severity::unknown,
                     name,
                     item.first_node(),
                     formatted("{} may be down: it ran on {}, which is unreachable, and it is not taken over {}", name,
                               item.first_node(), is_unmanaged ? "while it is unmanaged" : "in maintenance"),
                     "duet why " + name};
    }
    const auto is_probed = [&](NodeId node) {
      const ResourceOnNode* on = view.state.find(item.id, node);
      return on != nullptr && on->probed;
    };
    // add_left_alone() has the unmanaged ones.
    if (item.role == RunState::stopped && !is_unmanaged && std::ranges::all_of(view.state.joined(), is_probed)) {
      return Finding{Code::resource_not_recovered,
                     state->second.last_node ? Severity::error : Severity::warning,
                     name,
                     "",
                     formatted("{} runs on no node, and is not started in maintenance", name),
                     "duet why " + name};
    }
  }
  return std::nullopt;
}

std::string unanswered_probe_text(const ObjectId& id, const std::string& node) {
  return formatted("the probe of {} on {} has not shown yet that it is stopped there", id, node);
}

/// Why the instance on that node may not serve what moves there; empty if no reason is known.
std::string instance_risk(const ClusterView& view, const ObjectId& id, NodeId node) {
  const Primitive* primitive = view.effective.primitive(id);
  const ResourceOnNode* on = view.state.find(id, node);
  if (primitive == nullptr || on == nullptr) return {};
  const std::string name = view.effective.node_name(node);
  const auto is_recent_repeat = [&](const FailureRecord& failure) {
    return failure.count > 1 && view.now_unix_ms - failure.last.unix_ms < 1min / 1ms;
  };
  if (on->quick_failures > 0 || std::ranges::any_of(on->failures, is_recent_repeat))
    return formatted("{} keeps failing on {}", id, name);
  if (on->activity != Activity::running)
    return on->failures.empty() && !on->pending ? "" : formatted("{} is not running on {}", id, name);
  if (hangs_on(view.state, id, node)) return formatted("{} accepts no client on {}", id, name);
  const CheckState check = check_state(view.effective, view.state, *primitive, node);
  if (check == CheckState::none || check == CheckState::passed) return {};
  return formatted("{} has not passed its check on {}", id, name);
}

/// Why a start of the resource on that node may fail; empty if no reason is known.
std::string start_risk(const ClusterView& view, const ObjectId& id, NodeId node) {
  const Fitness& fitness = view.state.node(node).fitness;
  const std::string name = view.effective.node_name(node);
  for (const Ability ability : {Ability::execute, Ability::start}) {
    if (fitness.lacks(ability)) return impairment_text(name, *fitness.lack_of(ability));
  }
  for (const ServiceNote& fault : fitness.readiness.value_or(Readiness{}).faults) {
    if (serves_through(view.effective, id, fault.resource)) return unready_text(name, fault);
  }
  for (const ObjectId& instance : followed_clones(view.effective, id)) {
    if (std::string risk = instance_risk(view, instance, node); !risk.empty()) return risk;
  }
  const ResourceOnNode* on = view.state.find(id, node);
  if (on != nullptr && on->inconclusive_probes > 0) return unanswered_probe_text(id, name);
  if (on == nullptr || on->unanswered_starts == 0) return {};
  return formatted("{} did not answer after its last start on {}", id, name);
}

std::optional<ServiceRisk> risk_of(const ClusterView& view, const ClusterConfig& config, const Plan& plan,
                                   const SharedPorts& ports, const ObjectId& id, bool is_foreseeable) {
  const PlacementDecision& placed = plan.placement.at(id);
  const ObjectId service = outermost(config, id);
  if (!placed.node && is_foreseeable) {
    if (placed.why.reason == Reason::disabled || placed.why.reason == Reason::stop_all) return std::nullopt;
    return ServiceRisk{service, true, formatted("{} would stop: {}", id, placed.why.text)};
  }
  const auto role = plan.promotion.find(id);
  if (role != plan.promotion.end() && !role->second.node && is_foreseeable && !promoted_nodes(view, id).empty()) {
    return ServiceRisk{service, true, formatted("{} would not be promoted: {}", service, role->second.why.text)};
  }
  for (const Node& node : config.nodes) {
    if (!placed.includes(node.id) || is_running_on(view.state, id, node.id)) continue;
    if (const std::string risk = start_risk(view, id, node.id); !risk.empty())
      return ServiceRisk{service, false, formatted("{} would move, but {}", service, risk)};
    if (const std::string rival = ports.obstacle(plan, id, node.id); !rival.empty())
      return ServiceRisk{service, false, formatted("{} would move, but {}", service, rival), SharedPorts::remedy};
  }
  return std::nullopt;
}

}  // namespace

bool serves_through(const ClusterConfig& config, const ObjectId& id, const ObjectId& other) {
  return id == other || std::ranges::contains(followed_clones(config, id), other);
}

std::vector<Finding> hung_servers(const ClusterView& view) {
  const ClusterConfig& config = view.effective;
  std::vector<Finding> reasons;
  for (const NodeId node : view.state.joined()) {
    for (const ObjectId& id : view.state.node(node).fitness.hung) {
      const Primitive* primitive = config.primitive(id);
      if (primitive == nullptr || config.node(node) == nullptr || !is_running_on(view.state, id, node)) continue;
      if (cluster_options(config).maintenance_mode || node_options(*config.node(node)).maintenance ||
          resource_options(config, *primitive).maintenance)
        continue;
      const auto serves_on = [&](NodeId other) {
        return is_running_on(view.state, id, other) && !hangs_on(view.state, id, other);
      };
      const bool is_down = is_beside_follower(view, id, node) || std::ranges::none_of(view.state.joined(), serves_on);
      const std::string name = config.node_name(node);
      std::string fix = "duet resource restart " + id;
      if (config.clone_around(id) != nullptr) fix += ' ' + name;
      if (!has_check(primitive->meta) && !restarts_if_hung(config, view.state, *primitive, node))
        fix += formatted("; to have that done at the next hang: duet resource meta {} check-url=URL", id);
      reasons.push_back({Code::resource_not_answering, is_down ? Severity::error : Severity::warning, id, name,
                         formatted("{} does not answer on {}: clients wait, and it accepts none", id, name), fix});
    }
  }
  return reasons;
}

std::vector<Finding> unserved_reasons(const ClusterView& view, const StatusModel& model) {
  std::vector<Finding> reasons = hung_servers(view);
  add_silent_services(view, reasons);
  for (const GroupStatus& group : model.resources) {
    if (auto loss = unattended_loss(view, group)) reasons.push_back(std::move(*loss));
    for (const ItemStatus& item : group.items) add_left_alone(view, group, item, reasons);
  }
  for (const auto& [id, owner] : temporary_stops(view.effective)) {
    reasons.push_back({Code::resource_held, Severity::warning, id, "",
                       formatted("{} is stopped for a command on {} (process {}), until that ends", id,
                                 view.effective.node_name(owner.node), owner.pid),
                       "duet history"});
  }
  return reasons;
}

std::vector<Finding> unready_reasons(const ClusterView& view) {
  std::vector<Finding> reasons;
  for (const NodeId node : view.state.joined()) {
    const auto& readiness = view.state.node(node).fitness.readiness;
    const std::string name = view.effective.node_name(node);
    for (const auto& [id, resource] : view.state.resources) {
      if (const auto on = resource.on.find(node); on != resource.on.end() && on->second.inconclusive_probes > 0)
        reasons.push_back(
            {Code::probe_inconclusive, Severity::warning, id, name, unanswered_probe_text(id, name), "duet events"});
    }
    if (!readiness) continue;
    if (readiness->round == 0 && !view.effective.primitives.empty())
      reasons.push_back({Code::readiness_pending, Severity::warning, "", name,
                         formatted("{} has not examined its readiness yet", name)});
    for (const ServiceNote& fault : readiness->faults) {
      if (view.effective.primitive(fault.resource) == nullptr) continue;  // deleted since the node's report
      const JudgedFault judged = judge_fault(view.effective, view.state, node, fault);
      if (std::ranges::contains(reasons, judged.text, &Finding::text)) continue;  // both nodes report a difference
      reasons.push_back({Code::resource_not_ready, Severity::warning, fault.resource, judged.node, judged.text,
                         judged.node.empty() ? "find out which version is right, and roll that out: duet doctor"
                                             : formatted("repair it on {}; for details: duet doctor", judged.node)});
    }
  }
  return reasons;
}

std::vector<Finding> uncovered_reasons(const ClusterView& view) {
  std::vector<Finding> reasons;
  if (view.effective.colocations.empty() && view.effective.orders.empty() && SharedPorts{view}.empty()) return reasons;
  for (const NodeId node : view.state.joined()) {
    ClusterState without = view.state;
    if (!survives_loss(view.effective, without, node)) continue;
    const Plan plan = make_plan({view.effective, without, view.quorate, {}, false});
    for (const ServiceRisk& risk : service_risks(view, view.effective, plan)) {
      const std::string name = view.effective.node_name(node);
      reasons.push_back({Code::resource_uncovered, Severity::warning, risk.service, name,
                         formatted("if {} failed, {}", name, risk.text),
                         risk.fix.empty() ? "duet simulate --down " + name : risk.fix});
    }
  }
  return reasons;
}

std::vector<ServiceRisk> service_risks(const ClusterView& view, const ClusterConfig& config, const Plan& plan) {
  const std::set<ObjectId> unknown = unforeseeable(config, plan);
  const std::vector<NodeId> members = view.state.joined();
  const SharedPorts ports{view};
  std::vector<ServiceRisk> risks;
  for (const Primitive& primitive : config.primitives) {
    const auto runs_on = [&](NodeId node) { return is_running_on(view.state, primitive.id, node); };
    if (std::ranges::none_of(members, runs_on)) continue;
    auto risk = risk_of(view, config, plan, ports, primitive.id, !unknown.contains(primitive.id));
    if (risk && !std::ranges::contains(risks, risk->service, &ServiceRisk::service)) risks.push_back(std::move(*risk));
  }
  return risks;
}

std::string next_retry(const ClusterView& view, const ObjectId& id) {
  std::vector<RetryTime> retries = view.retries;
  if (retries.empty() || !view.unsafe.empty()) return {};
  std::ranges::stable_sort(retries, {}, &RetryTime::in_ms);
  const std::set<ObjectId> service = related_primitives(view.effective, {id});
  std::set<NodeId> refused;  // a retry covers all failures of the service on its node
  for (const RetryTime& retry : retries) {
    if (!service.contains(retry.resource) || (refused.contains(retry.node) && retry.resource != id)) continue;
    if (!start_retry({view.effective, view.state, view.quorate, {}}, retry.resource, retry.node).empty())
      return formatted("retry on {} in {}s", view.effective.node_name(retry.node), (retry.in_ms + 999) / 1000);
    refused.insert(retry.node);
  }
  return {};
}

std::string command_to_manage(const ClusterView& view, const ObjectId& id) {
  const ClusterConfig& config = view.effective;
  const std::vector<ObjectId> members = primitives_of(config, id);
  std::vector<std::string> commands;
  if (cluster_options(config).maintenance_mode) commands.emplace_back("duet property set maintenance-mode=false");
  for (const Node& node : config.nodes) {
    const auto is_there = [&](const ObjectId& member) {
      const ResourceOnNode* on = view.state.find(member, node.id);
      return on != nullptr && (on->may_run || on->activity != Activity::stopped);
    };
    if (node_options(node).maintenance && std::ranges::any_of(members, is_there))
      commands.push_back("duet node unmaintenance " + node.name);
  }
  for (const bool maintenance : {true, false}) {
    const auto is_held = [&](const ObjectId& member) {
      const ResourceOptions options = resource_options(config, *config.primitive(member));
      return maintenance ? options.maintenance : !options.managed;
    };
    if (std::ranges::any_of(members, is_held)) commands.push_back(release_command(config, id, maintenance));
  }
  return join(commands, " && ");
}

std::set<ObjectId> unforeseeable(const ClusterConfig& config, const Plan& plan) {
  std::vector<ObjectId> ids;
  for (const Primitive& primitive : config.primitives) {
    const auto& verdicts = plan.placement.at(primitive.id).verdicts;
    const auto awaits_marker = [&](const auto& verdict) {
      return std::ranges::any_of(verdict.second.why, [&](const Why& ban) { return follows_marker(config, ban); });
    };
    if (traits_of(primitive.agent).elects_late || std::ranges::any_of(verdicts, awaits_marker))
      ids.push_back(primitive.id);
  }
  return ids.empty() ? std::set<ObjectId>{} : related_primitives(config, ids);
}

NodeId less_busy_node(const ClusterView& view) {
  const auto load = [&](const Node& node) {
    const auto runs = [&](const Primitive& one) { return is_running_on(view.state, one.id, node.id); };
    return std::pair{std::ranges::count_if(view.effective.primitives, runs), node.id == view.self};
  };
  return std::ranges::min(view.effective.nodes, {}, load).id;
}

}  // namespace duet
