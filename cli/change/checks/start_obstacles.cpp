// SPDX-License-Identifier: Apache-2.0
// See start_obstacles.hpp.
#include "cli/change/checks/start_obstacles.hpp"

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/change/checks/machine_check.hpp"
#include "cli/change/checks/unworkable.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/agent_output.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/doctor/doctor.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/ties.hpp"
#include "core/setup/network.hpp"

namespace duet::cli {

namespace {

constexpr Duration examination_patience = 5s;

std::string address_obstacle(const NodeFacts& facts, const AddressSettings& wanted) {
  if (!wanted.ip || wanted.in_namespace || !setup::is_reachable_kind(*wanted.ip)) return {};
  std::string fitting;
  bool is_in_use = false;
  for (const AddressFact& fact : facts.addresses) {
    const auto own = setup::parse_interface_address(fact.address);
    is_in_use = is_in_use || fact.interface == wanted.nic;
    if (!own || own->address == *wanted.ip || !setup::in_network(*wanted.ip, *own)) continue;
    if (fitting.empty() || fact.interface == wanted.nic) fitting = fact.interface;
  }
  const std::string ip = wanted.ip->to_string();
  const std::string hint = fitting.empty() ? "" : formatted("; the network of {} is on {}", ip, fitting);
  const std::vector<std::string>& all = facts.examined->interfaces;
  if (!wanted.nic.empty() && !is_in_use && !std::ranges::contains(all, wanted.nic) && (!all.empty() || !hint.empty())) {
    // Without the list of all interfaces, only those with an address are known.
    return formatted("it has no interface {}{}{}", wanted.nic, all.empty() ? " with an address" : "", hint);
  }
  const std::string& interface = wanted.nic.empty() ? fitting : wanted.nic;
  if (interface.empty()) return formatted("no interface has the network of {}", ip);
  if (interface != fitting && wanted.netmask.empty())
    return formatted("{} has no address in the network of {}, and cidr_netmask is not set", interface, ip);
  if (!wanted.label.empty() && interface.size() + 1 + wanted.label.size() > interface_name_max)
    return formatted("the label {}:{} has more than {} characters", interface, wanted.label, interface_name_max);
  return {};
}

std::string obstacle_on(const NodeFacts& facts, const Primitive& primitive) {
  if (const auto address = address_settings(primitive)) return address_obstacle(facts, *address);
  for (const AgentFact& agent : facts.examined->agents) {
    if (agent.agent == primitive.agent.text() && !agent.installed) return agent.agent + " is not installed";
  }
  for (const UnitFact& unit : facts.examined->units) {
    if (unit.name != doctor::unit_of(primitive)) continue;
    if (unit.masked) return unit.name + " is masked";
    if (!unit.installed) return unit.name + " is not installed";
    if (!unit.complaint.empty()) return unit.complaint;
  }
  for (const ResourceFault& fault : facts.examined->faults) {
    if (fault.resource == primitive.id && fault.kind == ResourceFault::Kind::missing) return fault.text;
  }
  return {};
}

Check check_of(const Primitive& primitive) {
  if (primitive.agent.address_parameter() != nullptr) return Check::address;
  return doctor::unit_of(primitive).empty() ? Check::agent : Check::service;
}

bool may_provide_needs(const Primitive& primitive) {
  return primitive.agent.address_parameter() == nullptr && !is_server(agent_kind(primitive.agent));
}

/// What the nodes have now says nothing about the needs of these.
std::set<ObjectId> behind_changed_providers(const ClusterConfig& before, const ClusterConfig& after) {
  std::vector<ObjectId> providers;
  for (const Primitive& primitive : after.primitives) {
    if (may_provide_needs(primitive) && !is_same_resource(before, after, primitive.id))
      providers.push_back(primitive.id);
  }
  return starting_after(after, std::move(providers));
}

/// A node that has answered.
struct Surveyed {
  const Node* node;
  const NodeFacts* facts;
  std::set<ObjectId> awaiting;  ///< awaiting_providers()
};

/// What the providers have not brought where they run, they will not bring on the other node either. The nodes in
/// `silent` are taken to lack the same, because the service would be down if they do.
void add_obstacles(const Primitive& primitive, const std::vector<Surveyed>& nodes,
                   const std::vector<const Node*>& silent, Obstacles& found) {
  const auto is_certain = [&](const Surveyed& one) {
    return !one.awaiting.contains(primitive.id) && !obstacle_on(*one.facts, primitive).empty();
  };
  if (std::ranges::none_of(nodes, is_certain)) return;
  for (const Surveyed& one : nodes) {
    const std::string why = obstacle_on(*one.facts, primitive);
    if (why.empty()) continue;
    found[{primitive.id, one.node->id}] = {check_of(primitive), formatted("{} could not start on {}: {}", primitive.id,
                                                                          one.node->name, escape_line(why, 300))};
    for (const Node* other : silent) {
      found[{primitive.id, other->id}] = {
          check_of(primitive), formatted("{} was not examined on {}, and could not start on {}: {}", primitive.id,
                                         other->name, one.node->name, escape_line(why, 300))};
    }
  }
}

}  // namespace

std::set<ObjectId> awaiting_providers(const ClusterView& view, const ClusterConfig& after, NodeId node) {
  std::vector<ObjectId> providers;
  for (const Primitive& primitive : after.primitives) {
    if (may_provide_needs(primitive) && !std::ranges::contains(serving_nodes(view, primitive.id), node))
      providers.push_back(primitive.id);
  }
  return starting_after(after, std::move(providers));
}

StartObstacles start_obstacles(Shell& shell, const Invocation& call, const ClusterView& view,
                               const ClusterConfig& after, const std::set<ObjectId>& ids) {
  std::vector<const Primitive*> subjects;
  ExamineMachine wanted;
  const std::set<ObjectId> unknown = behind_changed_providers(view.effective, after);
  for (const ObjectId& id : ids) {
    const Primitive* primitive = after.primitive(id);
    if (primitive == nullptr) continue;
    const std::string unit = doctor::unit_of(*primitive);
    if (is_skipped(call, check_of(*primitive))) continue;
    if (check_of(*primitive) == Check::agent) {
      if (is_same_resource(view.effective, after, id) && !serving_nodes(view, id).empty() &&
          !handles_storage(primitive->agent))
        continue;
      // The probes of a stored resource have shown where its agent is missing.
      if (view.effective.primitive(id) == nullptr && !std::ranges::contains(wanted.agents, primitive->agent.text()))
        wanted.agents.push_back(primitive->agent.text());
    }
    if (check_of(*primitive) != Check::address && !unknown.contains(id)) wanted.resources.wanted.push_back(id);
    if (!unit.empty() && unit_name(unit)) wanted.units.push_back(unit);
    subjects.push_back(primitive);
  }
  if (subjects.empty()) return {};
  if (!wanted.resources.wanted.empty()) wanted.resources.subjects = survey_subjects(after, wanted.resources.wanted);
  const auto machines = examine_nodes(shell, view, std::move(wanted), examination_patience).machines;
  StartObstacles obstacles;
  std::vector<Surveyed> nodes;
  std::vector<const Node*> silent;
  for (const NodeId id : view.state.joined()) {
    const Node* node = view.effective.node(id);
    const auto answer = std::ranges::find(machines, node->name, &doctor::Machine::name);
    if (answer == machines.end()) {
      obstacles.unexamined.push_back(node->name);
      silent.push_back(node);
      continue;
    }
    nodes.push_back({node, &*answer->facts, awaiting_providers(view, after, id)});
  }
  for (const Primitive* primitive : subjects) {
    const bool is_known = is_same_resource(view.effective, after, primitive->id);  // its readiness has been reported
    add_obstacles(*primitive, nodes, is_known ? std::vector<const Node*>{} : silent, obstacles.found);
  }
  return obstacles;
}

std::string agent_complaint(Shell& shell, const ClusterConfig& config, const Primitive& primitive) {
  if (primitive.agent.standard != "ocf" || config.nodes.empty()) return {};
  const auto metadata = shell.agents().metadata(primitive.agent);
  if (!metadata || metadata->action("validate-all") == nullptr) return {};
  const auto output =
      shell.agents().act(primitive.agent, {.resource = primitive.id,
                                           .provider = primitive.agent.provider,
                                           .type = primitive.agent.type,
                                           .action = "validate-all",
                                           .timeout = examination_patience,
                                           .node_name = shell.machine().host_name,
                                           .parameters = primitive.parameters,
                                           .meta = agent_meta(config, primitive, config.nodes.front().id, nullptr)});
  if (!output || output->exit_code == 0) return {};
  std::string why = exit_reason(output->text);
  if (why.empty()) why = last_error(output->text);
  return why.empty() ? formatted("validate-all exited with {}", output->exit_code) : why;
}

}  // namespace duet::cli
