// SPDX-License-Identifier: Apache-2.0
// See pair_group.hpp.
#include "daemon/virtd/pair_group.hpp"

#include <algorithm>

#include "core/base/text.hpp"

namespace duet::virtd {

using fencehost::ConfNode;
using fencehost::DomainId;

namespace {

bool same_domain(const std::string& one, const std::string& other, const std::vector<DomainId>& known) {
  return same_word(one, other) || std::ranges::any_of(known, [&](const DomainId& id) {
           return (same_word(one, id.name) && same_word(other, id.uuid)) ||
                  (same_word(one, id.uuid) && same_word(other, id.name));
         });
}

bool lists(const ConfNode& group, const std::string& domain, const std::vector<DomainId>& known) {
  return std::ranges::any_of(group.all_values("uuid"),
                             [&](const std::string& entry) { return same_domain(entry, domain, known); });
}

bool has_address(const ConfNode& group, const std::string& address) {
  return std::ranges::any_of(group.all_values("ip"), [&](const std::string& entry) {
    return net::parse_address(entry) == net::parse_address(address);
  });
}

bool lists_all(const ConfNode& group, const ConfNode& of, const std::vector<DomainId>& known) {
  return std::ranges::all_of(of.all_values("uuid"), [&](const auto& domain) { return lists(group, domain, known); });
}

void add_addresses(ConfNode& group, const std::vector<NodeDomain>& nodes) {
  for (const NodeDomain& node : nodes) {
    for (const std::string& address : node.addresses) {
      if (!has_address(group, address)) group.values.push_back({"ip", address, 0});
    }
  }
}

/// A group may have been written by hand, with other domains or with one victim for each node.
bool allows_all(const std::vector<const ConfNode*>& groups, const ConfNode& wanted,
                const std::vector<DomainId>& known) {
  for (const std::string& address : wanted.all_values("ip")) {
    for (const std::string& domain : wanted.all_values("uuid")) {
      const auto allows = [&](const ConfNode* one) { return has_address(*one, address) && lists(*one, domain, known); };
      if (std::ranges::none_of(groups, allows)) return false;
    }
  }
  return true;
}

}  // namespace

bool has_group_of(const ConfNode& root, const std::vector<NodeDomain>& nodes, const std::vector<DomainId>& known) {
  const ConfNode* const groups = root.find_node("groups");
  return groups != nullptr && std::ranges::any_of(groups->all_nodes("group"), [&](const ConfNode* group) {
           return std::ranges::any_of(nodes, [&](const NodeDomain& node) { return lists(*group, node.domain, known); });
         });
}

bool allow_pair(ConfNode& root, const std::vector<NodeDomain>& nodes, const std::vector<DomainId>& known) {
  ConfNode& groups = root.node("groups");
  const auto present = groups.all_nodes("group");
  ConfNode wanted;
  wanted.name = "group";
  wanted.set("name", present.empty() ? "cluster" : "cluster" + std::to_string(present.size() + 1));
  add_addresses(wanted, nodes);
  for (const NodeDomain& node : nodes) {
    if (!lists(wanted, node.domain, known)) wanted.values.push_back({"uuid", node.domain, 0});
  }
  if (allows_all(present, wanted, known)) return false;
  const auto own = std::ranges::find_if(groups.nodes, [&](const ConfNode& group) {
    return same_word(group.name, "group") && lists_all(group, wanted, known) && lists_all(wanted, group, known);
  });
  if (own != groups.nodes.end()) {
    add_addresses(*own, nodes);
  } else {
    groups.nodes.push_back(std::move(wanted));
  }
  return true;
}

}  // namespace duet::virtd
