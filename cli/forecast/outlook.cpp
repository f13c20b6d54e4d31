// SPDX-License-Identifier: Apache-2.0
// See outlook.hpp.
#include "cli/forecast/outlook.hpp"

#include <algorithm>
#include <iterator>

#include "cli/forecast/parts.hpp"
#include "core/admin/admin.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"
#include "core/doctor/doctor.hpp"
#include "core/health/serving.hpp"
#include "core/health/shared_ports.hpp"
#include "core/health/status_model.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/own_address.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/state/move.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t forecast_rounds = 200;

ClusterConfig edited(const ClusterConfig& config, const Proposal& proposal) {
  return proposal.edits.empty() ? config : apply_edits(config, proposal.edits, true).value_or(config);
}

/// Commits `config`, and lets the cluster come to rest.
void run_to_rest(ClusterConfig config, ClusterState state, const Proposal& proposal, const Obstacles& obstacles,
                 Outlook& outlook) {
  ClusterView& end = outlook.end;
  for (const FenceDevice& device : config.devices) {  // a new device is tested before its commit
    if (end.effective.device(device.id) == nullptr) state.devices[device.id].verified = true;
  }
  std::set<ResourceAt> failing;
  for (const auto& obstacle : obstacles) failing.insert(obstacle.first);
  Forecast rest = forecast({config, state, end.quorate, end.unsafe.empty() ? "" : end.unsafe.front().text},
                           forecast_rounds, proposal.not_fenced, failing);
  for (const auto& round : rest.rounds) {
    for (const PlannedOp& op : round) {
      if (op.action == Action::probe || op.action == Action::migrate_to) continue;
      Step& step = outlook.steps.emplace_back(Step{op.resource, op.node, op.action, op.why.text});
      if (const auto obstacle = obstacles.find({op.resource, op.node});
          obstacle != obstacles.end() && (op.action == Action::start || op.action == Action::reload))
        step.fails = obstacle->second;
    }
  }
  outlook.fences.append_range(rest.fences);
  outlook.settled = outlook.settled && rest.settled;
  end.effective = std::move(config);
  end.state = std::move(rest.end);
}

/// Adds the obstacles that the nodes have reported. Their reports say nothing about new parameters.
void add_reported(const ClusterView& now, const Proposal& proposal, Obstacles& obstacles) {
  for (const NodeId node : now.state.joined()) {
    const Fitness& fitness = now.state.node(node).fitness;
    std::vector<ObjectId> mutes;
    for (const Primitive& one : now.effective.primitives) {
      if (fitness.is_mute(one.id)) mutes.push_back(one.id);
    }
    if (mutes.empty() && (!fitness.readiness || fitness.readiness->faults.empty())) continue;
    const ClusterConfig after = proposal.then.value_or(edited(now.effective, proposal));
    const std::string name = after.node_name(node);
    for (const ServiceNote& fault : fitness.readiness.value_or(Readiness{}).faults) {
      if (!fault.is_doubt && is_same_resource(now.effective, after, fault.resource))
        obstacles.try_emplace({fault.resource, node}, Obstacle{Check::readiness, unready_text(name, fault)});
    }
    for (const ObjectId& mute : mutes) {
      for (const Primitive& follower : after.primitives) {
        if (follower.id == mute || !serves_through(after, follower.id, mute)) continue;
        obstacles.try_emplace({follower.id, node},
                              Obstacle{Check::readiness, formatted("{} does not answer on {}", mute, name)});
      }
    }
  }
}

/// Duet's agent asks the network first. With the others only the kernel does, and only for IPv6.
bool starts_only_if_unused(const Primitive& address, const net::IpAddress& ip) {
  const auto is_on = [&](const char* name, bool otherwise) {
    const auto given = address.parameters.find(name);
    return given == address.parameters.end() ? otherwise : parse_ocf_boolean(given->second).value_or(otherwise);
  };
  if (is_own_address(address.agent) && is_on("duplicate_check", true)) return true;
  return ip.family() == net::Family::ipv6 && !is_on("nodad", false);
}

/// An address that another machine has taken goes on running, but once it is stopped it starts on neither node.
void add_conflicts(const ClusterView& now, const Proposal& proposal, Obstacles& obstacles) {
  for (const NodeId holder : now.state.joined()) {
    for (const ServiceNote& conflict : now.state.node(holder).fitness.addresses.conflicts) {
      const Primitive* contested = now.effective.primitive(conflict.resource);
      const auto address = contested == nullptr ? std::nullopt : doctor::floating_address(*contested);
      if (!address) continue;
      const ClusterConfig after = proposal.then.value_or(edited(now.effective, proposal));
      for (const Primitive& one : after.primitives) {
        if (doctor::floating_address(one) != address || !starts_only_if_unused(one, *address)) continue;
        for (const Node& node : after.nodes) {
          const std::string text = formatted("{} would not start on {}: {}", one.id, node.name, conflict.text);
          obstacles.try_emplace({one.id, node.id}, Obstacle{Check::readiness, text});
        }
      }
    }
  }
}

/// Adds the starts that would find their port taken by another resource. False if there is none.
bool add_taken_ports(const ClusterView& now, const Outlook& outlook, Obstacles& obstacles) {
  const SharedPorts ports{
      now, [&](const ObjectId& id) { return is_same_resource(now.effective, outlook.end.effective, id); }};
  const std::size_t known = obstacles.size();
  for (const Step& step : outlook.steps) {
    const bool arrives = step.starts() && !std::ranges::contains(serving_nodes(now, step.resource), step.node);
    if (!arrives || ports.is_shared_now(step.resource)) continue;
    if (std::string text = ports.obstacle(outlook.rest, step.resource, step.node); !text.empty())
      obstacles.try_emplace({step.resource, step.node}, Obstacle{Check::readiness, std::move(text)});
  }
  return obstacles.size() > known;
}

}  // namespace

Outlook play(const ClusterView& now, const Proposal& proposal, const Obstacles& obstacles) {
  Outlook outlook{now};
  const ClusterView& end = outlook.end;
  if (!proposal.supposed) {
    ClusterConfig config = edited(now.effective, proposal);
    ClusterState state = state_after_commit(now.effective, config, now.state);
    for (const NodeId node : proposal.leaving) state.nodes[node].leaving = true;
    for (const MoveResource& move : proposal.moves) begin_move(config, state, move.id, move.target);
    for (const NodeId node : proposal.lost) static_cast<void>(survives_loss(config, state, node));
    run_to_rest(std::move(config), std::move(state), proposal, obstacles, outlook);
  }
  if (const auto& then = proposal.then) {
    run_to_rest(*then, proposal.supposed.value_or(state_after_commit(end.effective, *then, end.state)), proposal,
                obstacles, outlook);
  }
  outlook.rest = plan_of(end);
  return outlook;
}

Outlook foresee(const ClusterView& now, const Proposal& proposal, Obstacles obstacles, Objections found) {
  if (now.state.joined().size() == 2) add_reported(now, proposal, obstacles);  // a node alone renews no report
  add_conflicts(now, proposal, obstacles);
  Outlook outlook = play(now, proposal, obstacles);
  if (add_taken_ports(now, outlook, obstacles)) outlook = play(now, proposal, obstacles);
  add_outages(now, proposal, obstacles, outlook);
  add_doubts(now, proposal.goal, obstacles, outlook);
  add_delays(now, proposal.goal, outlook);
  std::ranges::move(found, std::back_inserter(outlook.objections));
  // A repair cannot make anything worse, so not even --safe holds it back.
  if (outlook.is_repair) {
    std::erase_if(outlook.objections, [](const Objection& one) { return one.check == Check::side_effect; });
    for (Objection& objection : outlook.objections) {
      if (objection.weight == Weight::doubt) objection.weight = Weight::warning;
    }
  }
  return outlook;
}

std::vector<NodeId> serving_nodes(const ClusterView& view, const ObjectId& id) {
  std::vector<NodeId> nodes = view.state.joined();
  std::erase_if(nodes, [&](NodeId node) {
    const ResourceOnNode* on = view.state.find(id, node);
    return on == nullptr || on->activity != Activity::running;
  });
  return nodes;
}

bool answers(const ClusterView& view, const ObjectId& id, const std::vector<NodeId>& nodes) {
  return std::ranges::any_of(nodes, [&](NodeId node) { return !view.state.node(node).fitness.is_mute(id); });
}

std::set<ObjectId> served(const ClusterView& view) {
  const ClusterConfig& config = view.effective;
  std::set<ObjectId> servers;
  std::set<ObjectId> addresses;
  std::set<ObjectId> down;
  for (const Primitive& one : config.primitives) {
    const bool is_address = one.agent.address_parameter() != nullptr;
    if (answers(view, one.id, serving_nodes(view, one.id))) {
      (is_address ? addresses : servers).insert(one.id);
    } else if (!is_address && !is_meant_to_stop(config, one.id)) {
      down.insert(one.id);
    }
  }
  while (!down.empty() && !addresses.empty()) {
    const std::set<ObjectId> service = moving_together(config, down.extract(down.begin()).value());
    const bool is_down = std::ranges::none_of(service, [&](const ObjectId& id) { return servers.contains(id); });
    for (const ObjectId& id : service) {
      down.erase(id);
      if (is_down) addresses.erase(id);
    }
  }
  servers.merge(addresses);
  return servers;
}

bool is_meant_to_stop(const ClusterConfig& config, const ObjectId& id) {
  const Primitive* primitive = config.primitive(id);
  return primitive == nullptr || resource_options(config, *primitive).stopped ||
         cluster_options(config).stop_all_resources || clone_options(config, id).value_or(CloneOptions{}).max == 0;
}

bool is_same_resource(const ClusterConfig& one, const ClusterConfig& other, const ObjectId& id) {
  const Primitive* first = one.primitive(id);
  const Primitive* second = other.primitive(id);
  return first != nullptr && second != nullptr && first->agent == second->agent &&
         first->parameters == second->parameters;
}

}  // namespace duet::cli
