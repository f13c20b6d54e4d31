// SPDX-License-Identifier: Apache-2.0
// See unworkable.hpp.
#include "cli/change/checks/unworkable.hpp"

#include <algorithm>

#include "cli/change/checks/foundations.hpp"
#include "cli/change/checks/start_obstacles.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"

namespace duet::cli {

namespace {

/// A busy node needs longer than this just to start an agent.
constexpr Duration least_workable_timeout = 100ms;

struct Flaw {
  std::string what;
  std::string fix;
  friend bool operator==(const Flaw&, const Flaw&) = default;
};

std::optional<Flaw> address_flaw(const Primitive& primitive) {
  const auto wanted = address_settings(primitive);
  if (!wanted || !wanted->ip) return std::nullopt;
  const net::IpAddress& ip = *wanted->ip;
  if (ip.is_multicast() || ip.is_unspecified())
    return Flaw{ip.to_string() + " is not the address of a host", "choose a free address in the nodes' network"};
  if (!wanted->netmask.empty()) {
    const unsigned bits = ip.max_prefix();
    const unsigned prefix = net::parse_netmask(wanted->netmask, ip.family()).value_or(0);
    if (prefix == 0) {
      return Flaw{formatted("cidr_netmask {} is no prefix length for {}", cited(wanted->netmask), ip.to_string()),
                  formatted("a number from 1 to {}", bits)};
    }
    if (bits == 32 && prefix < 31 && ip == ip.with_host_bits(prefix, true)) {
      return Flaw{formatted("{}/{} is the broadcast address of its network", ip.to_string(), prefix),
                  "choose another address or prefix length"};
    }
  }
  if (wanted->nic.size() > interface_name_max || wanted->nic.find_first_of(" /") != std::string::npos)
    return Flaw{formatted("nic {} cannot be the name of an interface", cited(wanted->nic)), "ip link lists the names"};
  if (!wanted->label.empty() &&
      std::max<std::size_t>(wanted->nic.size(), 1) + 1 + wanted->label.size() > interface_name_max) {
    return Flaw{formatted("the label {} is too long", cited(wanted->label)),
                "at most 15 characters, including the interface's name and a colon"};
  }
  return std::nullopt;
}

std::vector<Flaw> added_flaws(Shell& shell, const ClusterConfig& before, const ClusterConfig& after,
                              const Primitive& primitive) {
  std::vector<Flaw> flaws;
  if (const auto timeout = shortened_timeout(before, after, primitive, least_workable_timeout))
    flaws.push_back({*timeout + " is too short for any agent", "give it in seconds, such as timeout=20s"});
  const Primitive* was = before.primitive(primitive.id);
  if (auto flaw = address_flaw(primitive); flaw && (was == nullptr || address_flaw(*was) != flaw))
    flaws.push_back(*flaw);
  const auto label_of = [](const Primitive& one) { return address_settings(one).value_or(AddressSettings{}).label; };
  const std::string label = label_of(primitive);
  // Not every agent refuses such a label.
  if (label.contains(':') && (was == nullptr || label_of(*was) != label) &&
      !agent_complaint(shell, after, primitive).empty()) {
    flaws.push_back({formatted("iflabel {} must not include the interface", cited(label)),
                     shell_word("iflabel=" + label.substr(label.rfind(':') + 1))});
  }
  return flaws;
}

bool is_address_of_both(const ClusterConfig& config, const Primitive& primitive) {
  const auto bans_a_node = [&](const LocationConstraint& ban) {
    return ban.score.is_minus_infinity() && ban.lifetime == Duration{0} && ban.role == ResourceRole::started &&
           std::ranges::contains(primitives_of(config, ban.resource), primitive.id);
  };
  return primitive.agent.address_parameter() != nullptr &&
         clone_options(config, primitive.id).value_or(CloneOptions{.max = 1}).max > 1 &&
         std::ranges::none_of(config.locations, bans_a_node);
}

/// No neighbour sees such an address, so each node may have it, as for anycast or direct routing.
bool is_private_to_node(const Primitive& primitive) {
  const AddressSettings address = *address_settings(primitive);
  return address.in_namespace || (address.ip && address.ip->is_loopback()) || address.nic == "lo" ||
         address.nic.starts_with("dummy") || address.nic.starts_with("tunl");
}

/// Why the change must not clone this address; empty if it may, or does not.
std::string cloning_fault(Shell& shell, const ClusterConfig& before, const ClusterConfig& after,
                          const Primitive& primitive) {
  if (primitive.agent.address_parameter() == nullptr) return {};
  const Primitive* was = before.primitive(primitive.id);
  const bool was_shared = was != nullptr && is_address_of_both(before, *was) && !is_private_to_node(*was);
  if (!was_shared && is_address_of_both(after, primitive) && !is_private_to_node(primitive))
    return "two machines with one address take each other's connections";
  // With two instances, the IPaddr2 of resource-agents needs iptables even for a stop, and a failed stop fences.
  const auto has_two = [&](const ClusterConfig& config) {
    return clone_options(config, primitive.id).value_or(CloneOptions{.max = 1}).max > 1;
  };
  if (has_two(before) || !has_two(after)) return {};
  const std::string complaint = agent_complaint(shell, after, primitive);
  if (complaint.empty() || !agent_complaint(shell, before, primitive).empty()) return {};
  return "its agent cannot run as a clone here: " + complaint;
}

}  // namespace

std::optional<AddressSettings> address_settings(const Primitive& primitive) {
  if (primitive.agent.address_parameter() == nullptr) return std::nullopt;
  const auto value = [&](const char* name) { return parameter_of(primitive, name); };
  const std::string nic = value("nic");
  const std::size_t colon = nic.find(':');  // eth0:web is the old spelling of a label
  return AddressSettings{.ip = net::parse_address(value(primitive.agent.address_parameter())),
                         .netmask = value("cidr_netmask"),
                         .nic = nic.substr(0, colon),
                         .label = colon == std::string::npos ? value("iflabel") : nic.substr(colon + 1),
                         .in_namespace = !value("network_namespace").empty()};
}

std::optional<std::string> shortened_timeout(const ClusterConfig& before, const ClusterConfig& after,
                                             const Primitive& primitive, Duration least) {
  std::vector<std::pair<std::string_view, Duration>> calls{{"stop", 0s}, {"start", 0s}};
  for (const Operation& operation : primitive.operations) calls.emplace_back(operation.action, operation.interval);
  for (const auto& [action, interval] : calls) {
    const Duration timeout = operation_timeout(after, primitive.operations, action, interval);
    if (timeout >= least) continue;
    const Primitive* was = before.primitive(primitive.id);
    if (was == nullptr || operation_timeout(before, was->operations, action, interval) > timeout)
      return formatted("the {} timeout of {}", action, format_duration(timeout));
  }
  return std::nullopt;
}

Objections check_workable(Shell& shell, const ClusterConfig& before, const ClusterConfig& after) {
  Objections found;
  for (const Primitive& primitive : after.primitives) {
    const ObjectId& id = primitive.id;
    for (const Flaw& flaw : added_flaws(shell, before, after, primitive)) {
      found.flaw(Check::values, {.code = Exit::usage,
                                 .what = formatted("{}: {}", id, flaw.what),
                                 .fix = flaw.fix + "; to store it anyway, add --force",
                                 .subject = id});
    }
    const std::string why = cloning_fault(shell, before, after, primitive);
    if (why.empty()) continue;
    found.flaw(Check::unique,
               {.what = formatted("the floating address {} would run on both nodes", id),
                .why = why,
                .fix = "keep the address out of the clone; --on-both clones only the service: duet init --help",
                .subject = id});
  }
  return found;
}

}  // namespace duet::cli
