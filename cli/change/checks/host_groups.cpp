// SPDX-License-Identifier: Apache-2.0
// See host_groups.hpp.
#include "cli/change/checks/host_groups.hpp"

#include <algorithm>

#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"
#include "core/doctor/doctor.hpp"
#include "core/model/config/virt_agent.hpp"

namespace duet::cli {

namespace {

/// A node without a virtual machine must still be allowed to fence the other.
std::vector<std::string> domains_for(const std::vector<HostMapEntry>& map, const std::string& node) {
  std::vector<std::string> domains;
  for (const HostMapEntry& entry : map) {
    if (entry.node == node) domains.append_range(entry.plugs);
  }
  return domains.empty() ? map.front().plugs : domains;
}

/// corosync.conf may have a node's name in place of an address.
std::set<std::string> link_addresses_in(const setup::ConfEntry& conf, const std::vector<NameFact>& names) {
  std::set<std::string> addresses;
  for (const setup::CorosyncNode& node : setup::nodes_of(conf)) {
    for (const auto& [link, text] : node.addresses) {
      if (const auto numeric = net::parse_address(text)) addresses.insert(numeric->to_string());
      const auto name = std::ranges::find(names, text, &NameFact::name);
      if (name != names.end()) addresses.insert(name->addresses.begin(), name->addresses.end());
    }
  }
  return addresses;
}

}  // namespace

std::set<std::string> former_addresses(Shell& shell, const setup::ConfEntry& before, const setup::ConfEntry& after) {
  std::vector<NameFact> names;
  if (const auto described = shell.setup(DescribeNodes{})) {
    for (const NodeOutcome& node : described->nodes) {
      if (node.facts) names = node.facts->names;
    }
  }
  std::set<std::string> former = link_addresses_in(before, names);
  for (const std::string& address : link_addresses_in(after, names)) former.erase(address);
  return former;
}

void add_machines(std::vector<HostMapEntry>& map, const ClusterConfig& config, const FenceDevice& device) {
  if (!may_reach_duet_virtd(device)) return;
  for (const Node& node : config.nodes) {
    HostMapEntry entry{node.name, device_plugs(device, node)};
    if (device_names(device, node) && !std::ranges::contains(map, entry)) map.push_back(std::move(entry));
  }
}

bool is_floating_address(Shell& shell, const std::string& address) {
  const auto view = shell.view();
  const auto ip = net::parse_address(address);
  return ip && view && std::ranges::contains((*view)->effective.primitives, ip, doctor::floating_address);
}

Outcome<std::string> host_domains(Shell& shell, const std::vector<HostMapEntry>& map) {
  if (map.empty()) return std::string{};
  const auto described = DUET_TRY(shell.setup(DescribeNodes{}));
  if (described.error) return failure(to_failure(*described.error));
  for (const HostMapEntry& entry : map) {
    if (std::ranges::contains(described.nodes, entry.node, &NodeOutcome::node)) continue;
    return failure({.code = Exit::not_found,
                    .what = formatted("the map names {}, which is not a node of this cluster", cited(entry.node)),
                    .fix = "--fence-map=\"NODE:VM;NODE2:VM2\", with the names that 'duet status' shows"});
  }
  std::vector<std::string> entries;
  for (const NodeOutcome& node : described.nodes) {
    if (!node.facts) return failure(node.error ? to_failure(*node.error) : Failure{.what = node.node + " is silent"});
    for (const AddressFact& fact : node.facts->addresses) {
      const std::string address = fact.address.substr(0, fact.address.find('/'));
      // A right of a floating address would pass to whoever has it next.
      if (is_floating_address(shell, address)) continue;
      for (const auto& domain : domains_for(map, node.node)) entries.push_back(formatted("{}:{}", address, domain));
    }
  }
  return join(entries, ",");
}

Failure with_host_command(Shell& shell, const ClusterConfig& config, const FenceDevice& device, Failure failed) {
  // A host ignores or rejects an address that its groups lack, and hides a machine that they lack.
  if (failed.id != "E12" && failed.id != "E13" && failed.id != "E14") return failed;
  std::vector<HostMapEntry> map;
  add_machines(map, config, device);
  if (const auto domains = host_domains(shell, map); domains && !domains->empty()) {
    failed.fix = formatted("{}; if the host has groups that lack an address or a machine of this pair, run there: {}",
                           failed.fix, "duet-virtd setup " + on_one_line(shell_word("--domains=" + *domains)));
  }
  return failed;
}

}  // namespace duet::cli
