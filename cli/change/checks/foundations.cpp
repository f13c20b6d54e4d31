// SPDX-License-Identifier: Apache-2.0
// See foundations.hpp.
#include "cli/change/checks/foundations.hpp"

#include <map>

#include "core/agentapi/agent_name.hpp"
#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"

namespace duet::cli {

namespace {

/// One spelling for each numeric address; empty for other text.
std::string usual_spelling(const std::string& text) {
  const auto address = net::parse_address(text);
  return address ? address->to_string() : "";
}

std::map<std::string, std::string> nodes_by_address(const setup::ConfEntry& conf) {
  std::map<std::string, std::string> nodes;
  for (const setup::CorosyncNode& node : setup::nodes_of(conf)) {
    for (const auto& link : node.addresses) nodes[usual_spelling(link.second)] = node.name;
  }
  nodes.erase("");
  return nodes;
}

bool is_cluster_daemon(const AgentRef& agent) {
  if (!agent.may_be_unit() && agent.standard != "lsb") return false;
  const std::string unit = full_unit_name(agent.type);
  const std::string stem = unit.substr(0, unit.rfind('.'));
  return stem == "corosync" || stem == "duetd" || stem == "duetd-leave" || stem == "duet-execd" || stem == "sbd";
}

}  // namespace

std::string parameter_of(const Primitive& primitive, const std::string& name) {
  const auto found = primitive.parameters.find(name);
  return found == primitive.parameters.end() ? "" : found->second;
}

std::string managed_address(const Primitive& primitive) {
  const char* name = primitive.agent.address_parameter();
  return name == nullptr ? "" : usual_spelling(parameter_of(primitive, name));
}

Objections check_foundations(Shell& shell, const ClusterConfig& before, const ClusterConfig& after) {
  // A configuration file given with -f may be meant for a cluster with other links.
  const bool checks_links = shell.machine().corosync_conf && !shell.is_file();
  const std::string conf = checks_links ? shell.machine().corosync_conf().value_or("") : "";
  const auto nodes = nodes_by_address(setup::read_conf(conf).value_or(setup::ConfEntry{}));
  Objections found;
  for (const Primitive& primitive : after.primitives) {
    const auto node = nodes.find(managed_address(primitive));
    if (node == nodes.end() && !is_cluster_daemon(primitive.agent)) continue;
    const Primitive* old = before.primitive(primitive.id);
    if (old != nullptr && old->agent == primitive.agent && managed_address(*old) == managed_address(primitive))
      continue;
    const bool is_address = node != nodes.end();
    found.flaw(is_address ? Check::address : Check::agent,
               {.what = is_address ? formatted("{} is corosync's address of {}", node->first, node->second)
                                   : formatted("{} is part of the cluster itself", primitive.agent.text()),
                .why = formatted("a stop of {} would have a node fenced", primitive.id),
                .fix = is_address ? "use another address; to skip this check: --skip-check=address"
                                  : "leave it to systemd; to skip this check: --skip-check=agent",
                .subject = primitive.id});
  }
  return found;
}

Objections check_link_addresses(Shell& shell, const Invocation& call, const setup::ConfEntry& before,
                                const setup::ConfEntry& after) {
  auto added = nodes_by_address(after);
  for (const auto& known : nodes_by_address(before)) added.erase(known.first);
  if (added.empty() || call.has("corosync_conf")) return {};
  const auto view = shell.view();
  if (!view) return {};
  Objections found;
  for (const Primitive& primitive : (*view)->effective.primitives) {
    const std::string address = managed_address(primitive);
    if (!added.contains(address)) continue;
    found.flaw(Check::address,
               {.what = formatted("{} is the address of the resource {}", address, primitive.id),
                .why = "its next move would break the link, which can have a node fenced",
                .fix = "use an address that stays on the node; to skip this check: --skip-check=address"});
  }
  return found;
}

}  // namespace duet::cli
