// SPDX-License-Identifier: Apache-2.0
// See start_obstacles.hpp.
#include "cli/change/checks/start_obstacles.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/change/checks/machine_check.hpp"
#include "cli/change/checks/unworkable.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/agent_output.hpp"
#include "core/base/escape.hpp"
#include "core/doctor/doctor.hpp"
#include "core/model/clone.hpp"
#include "core/model/known_agents.hpp"
#include "core/model/ties.hpp"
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
  const std::string hint = fitting.empty() ? "" : fmt::format("; the network of {} is on {}", ip, fitting);
  const std::vector<std::string>& all = facts.examined->interfaces;
  if (!wanted.nic.empty() && !is_in_use && std::ranges::count(all, wanted.nic) == 0 &&
      (!all.empty() || !hint.empty())) {
    // Without the list of all interfaces, only those with an address are known.
    return fmt::format("it has no interface {}{}{}", wanted.nic, all.empty() ? " with an address" : "", hint);
  }
  const std::string& interface = wanted.nic.empty() ? fitting : wanted.nic;
  if (interface.empty()) return fmt::format("no interface has the network of {}", ip);
  if (interface != fitting && wanted.netmask.empty())
    return fmt::format("{} has no address in the network of {}, and cidr_netmask is not set", interface, ip);
  if (!wanted.label.empty() && interface.size() + 1 + wanted.label.size() > interface_name_max)
    return fmt::format("the label {}:{} has more than {} characters", interface, wanted.label, interface_name_max);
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
    return unit.installed ? unit.complaint : unit.name + " is not installed";
  }
  return {};
}

Check check_of(const Primitive& primitive) {
  if (primitive.agent.address_parameter() != nullptr) return Check::address;
  return doctor::unit_of(primitive).empty() ? Check::agent : Check::service;
}

}  // namespace

std::set<ObjectId> awaiting_providers(const ClusterView& view, const ClusterConfig& after, NodeId node) {
  std::vector<ObjectId> providers;
  for (const Primitive& primitive : after.primitives) {
    const bool may_provide = primitive.agent.address_parameter() == nullptr && !is_server(agent_kind(primitive.agent));
    if (may_provide && std::ranges::count(serving_nodes(view, primitive.id), node) == 0)
      providers.push_back(primitive.id);
  }
  return starting_after(after, std::move(providers));
}

StartObstacles start_obstacles(Shell& shell, const Invocation& call, const ClusterView& view,
                               const ClusterConfig& after, const std::set<ObjectId>& ids) {
  std::vector<const Primitive*> subjects;
  ExamineMachine wanted;
  for (const ObjectId& id : ids) {
    const Primitive* primitive = after.primitive(id);
    if (primitive == nullptr) continue;
    const std::string unit = doctor::unit_of(*primitive);
    if (is_skipped(call, check_of(*primitive))) continue;
    if (check_of(*primitive) == Check::agent) {
      if (view.effective.primitive(id) != nullptr) continue;  // its probes have shown where its agent is missing
      if (std::ranges::count(wanted.agents, primitive->agent.text()) == 0)
        wanted.agents.push_back(primitive->agent.text());
    }
    if (!unit.empty() && unit_name(unit)) wanted.units.push_back(unit);
    subjects.push_back(primitive);
  }
  if (subjects.empty()) return {};
  const auto machines = examine_nodes(shell, view, std::move(wanted), examination_patience).machines;
  StartObstacles obstacles;
  for (const NodeId id : view.state.joined()) {
    const Node* node = view.effective.node(id);
    const auto answer = std::ranges::find(machines, node->name, &doctor::Machine::name);
    if (answer == machines.end()) {
      obstacles.unexamined.push_back(node->name);
      continue;
    }
    const std::set<ObjectId> unknown = awaiting_providers(view, after, node->id);
    for (const Primitive* primitive : subjects) {
      const std::string why = unknown.contains(primitive->id) ? "" : obstacle_on(*answer->facts, *primitive);
      if (why.empty()) continue;
      obstacles.found[{primitive->id, node->id}] = {
          check_of(*primitive),
          fmt::format("{} could not start on {}: {}", primitive->id, node->name, escape_line(why, 300))};
    }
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
  return why.empty() ? fmt::format("validate-all exited with {}", output->exit_code) : why;
}

}  // namespace duet::cli
