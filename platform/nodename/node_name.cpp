// SPDX-License-Identifier: Apache-2.0
// See node_name.hpp.
#include "platform/nodename/node_name.hpp"

#include <unistd.h>

#include <array>
#include <sstream>

#include "core/base/ip_address.hpp"
#include "core/base/text.hpp"
#include "core/setup/node_entries.hpp"
#include "platform/net/network.hpp"
#include "platform/process/read_file.hpp"

namespace duet {
namespace {

NameFact find_in_hosts(const std::string& hosts, const std::string& name) {
  NameFact fact{name, {}, {}};
  std::istringstream lines{hosts};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words{line.substr(0, line.find('#'))};
    std::string address;
    words >> address;
    for (std::string word; words >> word;) {
      if (same_word(word, name)) fact.addresses.push_back(address);
    }
  }
  return fact;
}

}  // namespace

std::string host_name() {
  std::array<char, 256> name{};
  return gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "localhost";
}

std::vector<setup::CorosyncNode> listed_nodes() {
  const auto conf = setup::read_conf(read_file("/etc/corosync/corosync.conf").value_or(""));
  if (!conf || setup::cluster_of(*conf).empty()) return {};
  return setup::nodes_of(*conf);
}

std::optional<std::size_t> own_entry(const std::vector<setup::CorosyncNode>& nodes) {
  NodeFacts machine;
  machine.name = host_name();
  // The host name nearly always matches, which saves reading the addresses and /etc/hosts for each command.
  if (const auto found = setup::entry_of(nodes, machine); found || nodes.empty()) return found;
  const net::Network network = net::read_network().value_or(net::Network{});
  for (const net::Address& own : network.addresses) {
    if (own.address) machine.addresses.push_back({"", own.address->to_string(), 0});
  }
  const std::string hosts = read_file("/etc/hosts").value_or("");
  for (const setup::CorosyncNode& node : nodes) {
    machine.names.push_back(find_in_hosts(hosts, node.name));
    for (const auto& link : node.addresses) machine.names.push_back(find_in_hosts(hosts, link.second));
  }
  return setup::entry_of(nodes, machine);
}

std::string local_node_name() {
  const auto nodes = listed_nodes();
  const auto own = own_entry(nodes);
  return own && (nodes[*own].named || !net::parse_address(nodes[*own].name)) ? nodes[*own].name : host_name();
}

}  // namespace duet
