// SPDX-License-Identifier: Apache-2.0
// Where each fact comes from.
#include "daemon/admind/facts/facts.hpp"

#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <limits>

#include "core/base/text.hpp"
#include "core/setup/corosync_conf.hpp"
#include "daemon/admind/common/patience.hpp"
#include "daemon/admind/transport/lookup.hpp"
#include "daemon/admind/version.hpp"
#include "platform/clock/clock.hpp"
#include "platform/corosync/control.hpp"

namespace duet::admind {
namespace {

constexpr Duration name_service_limit{2s};  // a set-up may take 3 s

std::uint64_t free_bytes(const std::string& path) {
  struct statvfs room {};
  if (statvfs(path.c_str(), &room) != 0) return std::numeric_limits<std::uint64_t>::max();
  return std::uint64_t{room.f_bavail} * room.f_frsize;
}

/// One that does not answer runs: it is hung.
bool cluster_runs() {
  if (access("/run/duet/duetd.sock", F_OK) == 0) return true;  // there as long as duetd.service is
  return call_within(1s, [] { return corosync::is_running(); }).value_or(true);
}

}  // namespace

bool same_host(std::string_view a, std::string_view b) {
  if (a.size() > b.size()) std::swap(a, b);
  return !a.empty() && same_word(a, b.substr(0, a.size())) && (a.size() == b.size() || b[a.size()] == '.');
}

std::vector<AddressFact> usable_addresses(const net::Network& network) {
  std::vector<AddressFact> facts;
  for (const net::Address& address : net::oldest_first(network.addresses, KnownNode::addresses_max)) {
    const net::Link* const link = network.find_link(address.link_index);
    if (link == nullptr || !link->up || link->loopback || !address.address) continue;
    if (address.address->is_link_local() || address.tentative || address.duplicate) continue;
    facts.push_back({link->name, address.address->to_string() + "/" + std::to_string(address.prefix), link->mtu});
  }
  return facts;
}

NodeFacts describe_machine(const std::vector<std::string>& names, const FileState& conf,
                           const std::string& state_directory) {
  NodeFacts facts;
  facts.name = host_name();
  facts.version = version_text;
  facts.unix_ms = wall_now().unix_ms;
  if (const auto network = net::read_network()) facts.addresses = usable_addresses(*network);
  facts.names = look_up(names, name_service_limit);
  if (conf.exists) {
    facts.corosync_conf_sha256 = conf.sha256;
    const auto tree = setup::read_conf(conf.content.view());
    // A file that we cannot read is still somebody's cluster.
    facts.cluster = tree ? setup::cluster_of(*tree) : "unreadable";
  }
  facts.cluster_runs = cluster_runs();
  facts.free_bytes = std::min(free_bytes("/etc/corosync"), free_bytes(state_directory));
  return facts;
}

}  // namespace duet::admind
