// SPDX-License-Identifier: Apache-2.0
// See lost_carriers.hpp.
#include "daemon/execd/watches/lost_carriers.hpp"

#include <algorithm>

#include "platform/clock/clock.hpp"

namespace duet::execd {

namespace {

/// The name of the interface that holds the address and has no carrier; empty if there is none.
std::string dead_link_under(const Result<net::Network>& network, const net::IpAddress& address) {
  if (!network) return {};
  for (const net::Address& held : network->addresses) {
    const net::Link* link = held.address == address ? network->find_link(held.link_index) : nullptr;
    if (link != nullptr && !link->usable()) return link->name;
  }
  return {};
}

std::string no_carrier_text(const std::string& link) {
  return "interface " + link + std::string{no_carrier_words};
}

}  // namespace

void LostCarriers::set(const ObjectId& resource, const std::optional<net::IpAddress>& address, bool at_once) {
  if (!address) {
    watched_.erase(resource);
    lost_.erase(resource);
    hastened_.erase(resource);
    return;
  }
  watched_.insert_or_assign(resource, *address);
  look_at(resource, read_());
  const auto lost = lost_.find(resource);
  if (!at_once || lost == lost_.end() || !lost->second.armed()) return;
  hastened_.insert(resource);
  lost->second.arm(Instant{});
}

void LostCarriers::clear() {
  watched_.clear();
  lost_.clear();
  hastened_.clear();
  dead_since_.clear();
}

void LostCarriers::look() {
  if (watched_.empty() && dead_since_.empty()) return;
  const auto network = read_();
  std::erase_if(dead_since_, [&](const auto& dead) {
    const auto is_still_dead = [&](const net::Link& link) { return link.name == dead.first && !link.usable(); };
    return !network || std::ranges::none_of(network->links, is_still_dead);
  });
  for (const auto& [resource, address] : watched_) look_at(resource, network);
}

void LostCarriers::look_at(const ObjectId& resource, const Result<net::Network>& network) {
  const std::string link = dead_link_under(network, watched_.at(resource));
  if (link.empty()) {
    lost_.erase(resource);
    hastened_.erase(resource);
  } else if (!lost_.contains(resource)) {
    const ResourceHint hint{resource, vouched(no_carrier_text(link))};
    const Instant since = dead_since_.try_emplace(link, boot_now()).first->second;
    lost_.try_emplace(resource, loop_, [this, hint] { hint_(hint); }).first->second.arm(since + grace_);
  }
}

std::string LostCarriers::objection(const RunAgent& order) {
  const ObjectId& id = order.resource;
  const bool overdue = order.action == Action::monitor && lost_.contains(id) && !lost_.at(id).armed();
  if (!overdue && (order.action != Action::start || !failed_.contains(id))) return {};
  const net::IpAddress address = overdue ? watched_.at(id) : failed_.at(id).address;
  const std::string link = dead_link_under(read_(), address);
  if (link.empty()) return {};
  failed_.insert_or_assign(id, Failure{address, link});
  return no_carrier_text(link) + std::string{hastened_.contains(id) ? peer_has_carrier_words : ""};
}

void LostCarriers::operation_ended(const RunAgent& order) {
  const auto found = failed_.find(order.resource);
  if (found == failed_.end()) return;
  Failure& failure = found->second;
  if (std::exchange(failure.fresh, false)) returns_.await(order.resource, failure.address, failure.link);
  if (order.action == Action::start) failed_.erase(found);
}

}  // namespace duet::execd
