// SPDX-License-Identifier: Apache-2.0
// See node_entries.hpp.
#include "core/setup/node_entries.hpp"

#include <algorithm>

#include "core/setup/network.hpp"

namespace duet::setup {

namespace {

template <class Test>
std::optional<std::size_t> first_entry(const std::vector<CorosyncNode>& nodes, const Test& test) {
  const auto found = std::ranges::find_if(nodes, test);
  if (found == nodes.end()) return std::nullopt;
  return static_cast<std::size_t>(found - nodes.begin());
}

std::optional<std::size_t> entry_by_host_name(const std::vector<CorosyncNode>& nodes, std::string host) {
  while (true) {
    if (const auto found = first_entry(nodes, [&](const auto& node) { return node.name == host; })) return found;
    const std::size_t dot = host.rfind('.');
    if (dot == std::string::npos) break;
    host.resize(dot);
  }
  return first_entry(nodes, [&](const auto& node) { return node.name.starts_with(host + '.'); });
}

}  // namespace

bool has_address(const NodeFacts& machine, const std::string& address) {
  const auto is_own = [&](const std::string& numeric) {
    return std::ranges::any_of(machine.addresses, [&](const AddressFact& fact) {
      const auto own = parse_interface_address(fact.address);
      return own && own->address == net::parse_address(numeric);
    });
  };
  const auto name = std::ranges::find(machine.names, address, &NameFact::name);
  return is_own(address) || (name != machine.names.end() && std::ranges::any_of(name->addresses, is_own));
}

std::optional<std::size_t> entry_for_corosync(const std::vector<CorosyncNode>& nodes, const NodeFacts& machine) {
  if (const auto found = entry_by_host_name(nodes, machine.name)) return found;
  return first_entry(nodes, [&](const CorosyncNode& node) {
    return has_address(machine, node.name) ||
           (node.addresses.contains(0) && has_address(machine, node.addresses.at(0)));
  });
}

std::optional<std::size_t> entry_of(const std::vector<CorosyncNode>& nodes, const NodeFacts& machine) {
  if (const auto found = entry_for_corosync(nodes, machine)) return found;
  return first_entry(nodes, [&](const CorosyncNode& node) {
    return std::ranges::any_of(node.addresses, [&](const auto& link) { return has_address(machine, link.second); });
  });
}

std::vector<std::string> merged_addresses(const std::vector<std::string>& first,
                                          const std::vector<std::string>& others) {
  std::vector<std::string> all;
  for (const auto* list : {&first, &others}) {
    for (const std::string& address : *list) {
      if (all.size() < KnownNode::addresses_max && !std::ranges::contains(all, address)) all.push_back(address);
    }
  }
  return all;
}

std::vector<KnownNode> follow_entries(std::vector<KnownNode> paired, const std::vector<KnownNode>& entries) {
  for (const KnownNode& entry : entries) {
    const auto was_renamed = [&](const KnownNode& node) {
      if (std::ranges::contains(entries, node.name, &KnownNode::name)) return false;
      if (!entry.fingerprint.empty()) return node.fingerprint == entry.fingerprint;
      return !std::ranges::contains(entries, node.fingerprint, &KnownNode::fingerprint) &&
             std::ranges::find_first_of(node.addresses, entry.addresses) != node.addresses.end();
    };
    auto node = std::ranges::find(paired, entry.name, &KnownNode::name);
    if (node == paired.end()) {
      node = std::ranges::find_if(paired, was_renamed);
      const auto is_rival = [&](const KnownNode& other) {
        return was_renamed(other) && other.fingerprint != node->fingerprint;
      };
      if (node == paired.end() || std::ranges::any_of(paired, is_rival)) continue;
    }
    node->name = entry.name;
    node->addresses = merged_addresses(entry.addresses, node->addresses);
  }
  return paired;
}

}  // namespace duet::setup
