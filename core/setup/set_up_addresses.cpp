// SPDX-License-Identifier: Apache-2.0
// corosync.conf gets numbers, never names: a name that means another address later, or 127.0.1.1 on its own machine as
// Debian's installer writes it, would cut the nodes off from each other.
#include "core/setup/set_up_addresses.hpp"

#include <algorithm>
#include <optional>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/setup/network.hpp"

namespace duet::setup {

namespace {

const NameFact* look_up(const AskedNode& at, const std::string& name) {
  const auto& names = at.facts->names;
  const auto found = std::find_if(names.begin(), names.end(), [&](const NameFact& fact) { return fact.name == name; });
  return found == names.end() || found->addresses.empty() ? nullptr : &*found;
}

/// The interface of the node that has this address.
std::optional<InterfaceAddress> own_network(const AskedNode& node, const std::string& text) {
  const auto address = net::parse_address(text);
  if (!address || !is_reachable_kind(*address)) return std::nullopt;
  for (const AddressFact& fact : node.facts->addresses) {
    const auto own = parse_interface_address(fact.address);
    if (own && own->address == *address) return own;
  }
  return std::nullopt;
}

std::string listed_addresses(const AskedNode& node) {
  std::string text;
  for (const AddressFact& fact : node.facts->addresses) {
    const auto own = parse_interface_address(fact.address);
    if (!own || !is_reachable_kind(own->address)) continue;
    text += formatted("{}{} on {}", text.empty() ? "" : ", ", fact.address, fact.interface);
  }
  return text.empty() ? "no address that other machines can reach" : text;
}

/// A real address of the node for the texts that say what to type.
std::string example_address(const AskedNode& node) {
  for (const AddressFact& fact : node.facts->addresses) {
    const auto own = parse_interface_address(fact.address);
    if (own && is_reachable_kind(own->address)) return own->address.to_string();
  }
  return "ADDRESS";
}

/// Every address of the node itself that the name stands for on one of the machines, or by which it answers.
std::vector<InterfaceAddress> candidates(const AskedNode& node, const std::vector<AskedNode>& nodes) {
  std::vector<std::string> texts;
  for (const AskedNode& at : nodes) {
    const NameFact* fact = look_up(at, node.name);
    if (fact != nullptr) texts.append_range(fact->addresses);
  }
  texts.append_range(node.reached_by);
  std::vector<InterfaceAddress> found;
  for (const std::string& text : texts) {
    if (const auto own = own_network(node, text)) found.push_back(*own);
  }
  return found;
}

Error no_address(const AskedNode& node, const SetUpCluster& wanted) {
  const std::string fix = formatted("duet cluster setup {} {}", wanted.name, [&] {
    std::string text;
    for (const SetUpNode& entry : wanted.nodes) {
      text += (text.empty() ? "" : " ") + entry.name;
      if (entry.name == node.name) text += " addr=" + example_address(node);
    }
    return text;
  }());
  const NameFact* fact = look_up(node, node.name);
  if (fact == nullptr) {
    return {Errc::invalid_argument, formatted("neither node can resolve '{}'", node.name), "", fix};
  }
  const std::string source = fact->source.empty() ? "" : formatted(" ({})", fact->source);
  const auto address = net::parse_address(fact->addresses.front());
  if (address && address->is_loopback()) {
    // The first release's command line recognizes E10 by this exact reason.
    return {Errc::invalid_argument,
            formatted("'{}' is {} on {} itself{}", node.name, fact->addresses.front(), node.name, source),
            "the cluster link would talk to itself", "remove that line, or: " + fix, MessageId::loopback_address};
  }
  return {Errc::invalid_argument,
          formatted("'{}' is {}{}, which {} does not have", node.name, fact->addresses.front(), source, node.name),
          "it has " + listed_addresses(node), fix};
}

std::string chosen_address_note(const std::string& node, const std::string& address) {
  return formatted("No addresses specified for host '{}', using '{}'", node, address);
}

/// Of all pairs the first one within one network, so that the link needs no router; else the first of each.
void choose(const std::vector<AskedNode>& nodes, const SetUpCluster& wanted, LinkPlan& plan) {
  std::vector<std::vector<InterfaceAddress>> found;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (wanted.nodes[i].addresses.empty()) {
      found.push_back(candidates(nodes[i], nodes));
      if (found.back().empty()) plan.errors.push_back(no_address(nodes[i], wanted));
    } else {
      const auto given = plan.addresses[i].empty() ? std::nullopt : own_network(nodes[i], plan.addresses[i].front());
      found.push_back(given ? std::vector{*given} : std::vector<InterfaceAddress>{});
    }
  }
  if (found[0].empty() || found[1].empty()) return;
  std::pair<InterfaceAddress, InterfaceAddress> best{found[0].front(), found[1].front()};
  const auto together = [](const auto& pair) { return in_network(pair.first.address, pair.second); };
  for (const InterfaceAddress& one : found[0]) {
    for (const InterfaceAddress& two : found[1]) {
      if (!together(best) && together(std::pair{one, two})) best = {one, two};
    }
  }
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (!wanted.nodes[i].addresses.empty()) continue;
    plan.addresses[i] = {(i == 0 ? best.first : best.second).address.to_string()};
    plan.notes.push_back(chosen_address_note(nodes[i].name, plan.addresses[i].front()));
  }
}

/// An address that was given, as a number of the node's own.
Result<std::string> given_address(const AskedNode& node, const std::vector<AskedNode>& nodes, const std::string& text) {
  std::vector<std::string> meant{text};
  if (!net::parse_address(text)) {
    meant.clear();
    for (const AskedNode& at : nodes) {
      const NameFact* fact = look_up(at, text);
      if (fact != nullptr) meant.append_range(fact->addresses);
    }
    if (meant.empty()) {
      return fail(Errc::invalid_argument, formatted("neither node can resolve '{}'", escape_line(text, 64)));
    }
  }
  for (const std::string& address : meant) {
    if (const auto own = own_network(node, address)) return own->address.to_string();
  }
  return fail(Errc::invalid_argument,
              formatted("{} has no address {} that others can reach", node.name, escape_line(text, 64)),
              "it has " + listed_addresses(node));
}

}  // namespace

LinkPlan plan_links(const SetUpCluster& wanted, const std::vector<AskedNode>& nodes) {
  LinkPlan plan;
  plan.addresses.resize(nodes.size());
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    for (const std::string& text : wanted.nodes[i].addresses) {
      auto address = given_address(nodes[i], nodes, text);
      if (address) plan.addresses[i].push_back(*std::move(address));
      if (!address) plan.errors.push_back(address.error());
    }
  }
  choose(nodes, wanted, plan);
  if (plan.errors.empty() && plan.addresses[0].size() != plan.addresses[1].size()) {
    plan.errors.push_back({Errc::invalid_argument,
                           formatted("{} has {} addresses and {} has {}", nodes[0].name, plan.addresses[0].size(),
                                     nodes[1].name, plan.addresses[1].size()),
                           "each link needs one address for each node"});
  }
  return plan;
}

LinkPlan with_names(LinkPlan plan, const SetUpCluster& wanted, const std::vector<AskedNode>& nodes) {
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const std::vector<std::string>& typed = wanted.nodes[i].addresses;
    for (std::size_t link = 0; link < plan.addresses[i].size(); ++link) {
      const std::string& name = typed.empty() ? nodes[i].name : typed[link];
      std::string& address = plan.addresses[i][link];
      const auto agrees = [&](const AskedNode& at) {
        const NameFact* fact = look_up(at, name);
        return fact != nullptr && fact->addresses == std::vector{address};
      };
      if (!std::ranges::all_of(nodes, agrees)) continue;
      std::ranges::replace(plan.notes, chosen_address_note(name, address), chosen_address_note(name, name));
      address = name;
    }
  }
  return plan;
}

}  // namespace duet::setup
