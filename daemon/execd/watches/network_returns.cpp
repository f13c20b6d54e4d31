// SPDX-License-Identifier: Apache-2.0
// See network_returns.hpp.
#include "daemon/execd/watches/network_returns.hpp"

#include <algorithm>

#include "core/agentapi/ocf_agent.hpp"

namespace duet::execd {

namespace {

/// Whether the interface is up and has a carrier. An interface that is not named must have an address in the network.
bool can_carry(const net::Network& network, const NetworkNeed& needed) {
  if (!needed.interface.empty()) {
    const net::Link* link = network.find_link(std::string_view{needed.interface});
    return link != nullptr && link->usable();
  }
  const auto address = net::IpAddress::parse(needed.address);
  if (!address) return true;  // there is nothing to wait for
  const auto connection = net::find_connection(network, *address);
  return connection && connection->link->usable();
}

std::optional<NetworkNeed> needed_by(const RunAgent& order) {
  return order.action == Action::stop ? std::nullopt : network_need(order.agent, order.parameters);
}

}  // namespace

bool NetworkReturns::is_missing(const NetworkNeed& needed) const {
  const auto network = read_();
  return network && !can_carry(*network, needed);
}

void NetworkReturns::operation_began(const RunAgent& order) {
  const auto needed = needed_by(order);
  if (needed && is_missing(*needed)) missing_at_begin_.insert(order.resource);
}

void NetworkReturns::operation_ended(const RunAgent& order, const OpOutcome& outcome) {
  const bool was_missing = missing_at_begin_.erase(order.resource) > 0;
  const auto needed = needed_by(order);
  if (!needed || outcome.status != OpStatus::done) return;
  const auto code = static_cast<OcfExit>(outcome.exit_code);
  if (code == OcfExit::success) {
    awaited_.erase(order.resource);
  } else if (code != OcfExit::not_running || order.action == Action::start) {
    // Without the netmask, an interface that `nic` names is of no use until it has an address again.
    const bool not_found = code == OcfExit::installed || code == OcfExit::configured;
    const NetworkNeed connected{needed->address, ""};
    if (was_missing || is_missing(*needed)) {
      awaited_.insert_or_assign(order.resource, *needed);
    } else if (not_found && is_missing(connected)) {
      awaited_.insert_or_assign(order.resource, connected);
    }
  }
}

void NetworkReturns::await(const ObjectId& resource, const net::IpAddress& address, const std::string& nic) {
  awaited_.insert_or_assign(resource, NetworkNeed{address.to_string(), nic});
}

void NetworkReturns::await_if_missing(const WatchResource& failed) {
  const auto needed = network_need(failed.agent, failed.parameters);
  if (needed && is_missing(*needed)) awaited_.try_emplace(failed.resource, *needed);
}

void NetworkReturns::look() {
  if (awaited_.empty()) return;
  const auto network = read_();
  std::erase_if(awaited_, [&](const auto& item) {
    const auto& [resource, needed] = item;
    if (!network || !can_carry(*network, needed)) return false;
    hint_(ResourceHint{
        resource,
        worded("the network of {} is back", vouched(needed.address.empty() ? needed.interface : needed.address)),
        true});
    return true;
  });
}

}  // namespace duet::execd
