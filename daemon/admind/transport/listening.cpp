// SPDX-License-Identifier: Apache-2.0
// See listening.hpp.
#include "daemon/admind/transport/listening.hpp"

#include <algorithm>
#include <set>

#include "core/setup/corosync_conf.hpp"
#include "daemon/admind/facts/facts.hpp"

namespace duet::admind {
namespace {

std::set<std::string> addresses_in(std::string_view corosync_conf) {
  std::set<std::string> addresses;
  const auto conf = setup::read_conf(corosync_conf);
  if (!conf || setup::cluster_of(*conf).empty()) return addresses;
  for (const setup::CorosyncNode& node : setup::nodes_of(*conf)) {
    for (const auto& [link, address] : node.addresses) addresses.insert(address);
  }
  return addresses;
}

}  // namespace

std::vector<tls::Endpoint> where_to_listen(const net::Network& network, std::string_view corosync_conf,
                                           const ListenOptions& options) {
  std::vector<tls::Endpoint> all;
  for (const std::string& address : options.addresses) all.push_back({address, options.port});
  if (!all.empty()) return all;
  for (const AddressFact& fact : usable_addresses(network)) {
    all.push_back({fact.address.substr(0, fact.address.find('/')), options.port});
  }
  std::sort(all.begin(), all.end());
  const std::set<std::string> of_cluster = addresses_in(corosync_conf);
  std::vector<tls::Endpoint> chosen;
  std::copy_if(all.begin(), all.end(), std::back_inserter(chosen),
               [&](const tls::Endpoint& endpoint) { return of_cluster.contains(endpoint.address); });
  // A file with names in the place of numbers says nothing that we could use: better reachable than not.
  return chosen.empty() ? all : chosen;
}

}  // namespace duet::admind
