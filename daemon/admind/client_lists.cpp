// SPDX-License-Identifier: Apache-2.0
// See client_lists.hpp.
#include "daemon/admind/client_lists.hpp"

#include <algorithm>
#include <sstream>

#include "daemon/admind/commands.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "platform/net/network.hpp"

namespace duet::admind {

std::set<net::IpAddress> held_addresses() {
  const net::Network network = net::read_network().value_or(net::Network{});
  std::set<net::IpAddress> held;
  for (const net::Address& one : network.addresses) {
    const net::Link* link = network.find_link(one.link_index);
    if (link != nullptr && !link->loopback) held.insert(*one.address);
  }
  return held;
}

Result<std::vector<ClientList>> ClientLists::read_lists(const std::string& tickled) {
  const std::set<net::IpAddress> before = std::exchange(held_before_, kernel_.addresses());
  std::map<net::IpAddress, std::string> records;
  std::istringstream lines{tickled};
  for (std::string line; std::getline(lines, line) && records.size() < ShareClients::lists_max;) {
    const auto address = net::IpAddress::parse(line);
    if (address && (held_before_.contains(*address) || before.contains(*address))) records.try_emplace(*address);
  }
  std::vector<ClientList> lists;
  if (records.empty()) return lists;
  std::size_t count = 0;
  DUET_TRY(kernel_.connections([&](const net::IpAddress& local, const net::Client& client) {
    const auto list = records.find(local);
    const bool is_remote = client.address != local && !held_before_.contains(client.address);
    if (list != records.end() && is_remote && count++ < ClientList::connections_max)
      net::append_client(list->second, client);
  }));
  for (auto& [address, connections] : records)
    lists.push_back({{address.bytes().begin(), address.bytes().end()}, std::move(connections)});
  return lists;
}

Result<void> ClientLists::share(Nodes& nodes, const std::string& tickled) {
  auto lists = DUET_TRY(read_lists(tickled));
  if (!is_due_.exchange(false) && lists == sent_) return {};
  sent_ = std::move(lists);
  if (sent_.empty()) return {};
  const auto peer = peer_of(nodes);
  const auto sent = peer ? nodes.ask(*peer, ShareClients{sent_}, client_list_limit) : std::unexpected{peer.error()};
  if (sent) return {};
  is_due_ = true;
  return std::unexpected{sent.error()};
}

void ClientLists::receive(const ShareClients& message) {
  {
    const std::lock_guard lock{mutex_};
    // A list outlasts the messages that lack its address, because that address may be on its way here.
    std::size_t kept = 0;
    for (const auto& [address, list] : received_) kept += list.count();
    if (kept > 2 * ClientList::connections_max) received_.clear();
    for (const ClientList& list : message.lists) received_[*net::IpAddress::from_bytes(as_bytes(list.address))] = list;
    std::erase_if(received_, [](const auto& entry) { return entry.second.connections.empty(); });
  }
  use_for_held_addresses();
}

void ClientLists::use_for_held_addresses() {
  for (const net::IpAddress& address : kernel_.addresses()) {
    std::unique_lock lock{mutex_};
    auto entry = received_.extract(address);
    lock.unlock();
    // An address that the cluster has not started here is refused, and its list is still needed for a takeover.
    if (!entry || machine_.order(entry.mapped(), question_limit)) continue;
    lock.lock();
    received_.insert(std::move(entry));
  }
}

}  // namespace duet::admind
