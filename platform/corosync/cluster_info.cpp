// SPDX-License-Identifier: Apache-2.0
// Keys of the configuration map to the values that duetd needs.
#include "platform/corosync/cluster_info.hpp"

#include <ifaddrs.h>
#include <netinet/in.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>
#include <cstring>
#include <fstream>
#include <memory>
#include <sstream>

#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"
#include "core/base/limits.hpp"
#include "platform/corosync/cmap.hpp"

namespace duet::corosync {
namespace {

/// corosync's nodelist has positions 0 .. 31 and no gaps that people make on purpose; a gap is skipped all the same.
constexpr unsigned max_positions = 32;

constexpr std::uint32_t default_sync_timeout = 30000;  // ms, corosync-qdevice(8)

constexpr const char* fix_nodelist = "give every node in the nodelist of corosync.conf its own nodeid and a name";

/// Links may have any numbers; link 0 need not exist.
std::optional<std::string> first_address(const Cmap& map, const std::string& node_prefix) {
  for (std::size_t link = 0; link < limits::links; ++link) {
    if (auto address = map.text(formatted("{}ring{}_addr", node_prefix, link))) return address;
  }
  return std::nullopt;
}

bool is_own_address(const std::string& text) {
  const auto wanted = net::parse_address(text);
  ifaddrs* all = nullptr;
  if (!wanted || getifaddrs(&all) != 0) return false;
  const std::unique_ptr<ifaddrs, decltype(&freeifaddrs)> owner{all, &freeifaddrs};
  for (const ifaddrs* own = all; own != nullptr; own = own->ifa_next) {
    const int family = own->ifa_addr == nullptr ? AF_UNSPEC : own->ifa_addr->sa_family;
    if (family != static_cast<int>(wanted->family())) continue;
    const void* bytes = &reinterpret_cast<const sockaddr_in*>(own->ifa_addr)->sin_addr;
    if (family == AF_INET6) bytes = &reinterpret_cast<const sockaddr_in6*>(own->ifa_addr)->sin6_addr;
    if (std::memcmp(bytes, wanted->bytes().data(), wanted->bytes().size()) == 0) return true;
  }
  return false;
}

}  // namespace

CorosyncCrypto crypto_in_use(const Cmap& map) {
  const auto is_enforced = [] {
    std::ostringstream content;
    content << std::ifstream{corosync_program, std::ios::binary}.rdbuf();  // duetd starts no program
    return has_enforced_encryption(content.view());
  };
  return corosync_crypto([&map](const char* key) { return map.text(key); }, is_enforced);
}

bool has_quorum_device(const Cmap& map) {
  return !map.text("quorum.device.model").value_or("").empty();
}

std::string node_name(const std::optional<std::string>& name, const std::string& address) {
  return name.value_or(net::parse_address(address) ? "" : address);
}

std::string name_in_hosts(std::istream& hosts, const std::string& address) {
  const auto wanted = net::parse_address(address);
  for (std::string line; wanted && std::getline(hosts, line);) {
    std::istringstream words{line.substr(0, line.find('#'))};
    std::string listed;
    std::string name;
    if (words >> listed >> name && net::parse_address(listed) == wanted) return name;
  }
  return {};
}

std::string host_name_at(const std::string& address) {
  std::array<char, HOST_NAME_MAX + 1> buffer{};
  if (gethostname(buffer.data(), buffer.size() - 1) != 0) return {};
  std::string own = buffer.data();
  if (is_own_address(address)) return own;
  std::ifstream hosts{"/etc/hosts"};
  const std::string name = name_in_hosts(hosts, address);
  return own.find('.') == std::string::npos ? name.substr(0, name.find('.')) : name;
}

const ClusterInfo::Node* ClusterInfo::node(NodeId id) const {
  const auto found = std::find_if(nodes.begin(), nodes.end(), [id](const Node& node) { return node.id == id; });
  return found == nodes.end() ? nullptr : &*found;
}

Result<ClusterInfo> read_cluster_info(const Cmap& map, NodeId self) {
  ClusterInfo info;
  info.self = self;
  info.name = map.text("totem.cluster_name").value_or("");
  info.former_names = map.text("duet.former_names").value_or("");
  const CorosyncCrypto crypto = crypto_in_use(map);
  info.cipher = crypto.cipher;
  info.hash = crypto.hash;
  info.quorum_device = has_quorum_device(map);
  if (info.quorum_device)
    info.vote_wait = map.number("quorum.device.sync_timeout").value_or(default_sync_timeout) * 1ms;
  info.token = std::chrono::milliseconds{map.number("runtime.config.totem.token").value_or(0)};
  info.consensus = std::chrono::milliseconds{map.number("runtime.config.totem.consensus").value_or(0)};
  for (unsigned position = 0; position < max_positions; ++position) {
    const std::string prefix = formatted("nodelist.node.{}.", position);
    const auto address = first_address(map, prefix);
    if (!address) continue;
    const auto id = map.number(prefix + "nodeid");
    if (!id || *id == 0) return fail(Errc::invalid_config, "node " + *address, "has no nodeid", fix_nodelist);
    if (info.node(NodeId{*id}) != nullptr) {
      return fail(Errc::invalid_config, formatted("nodeid {}", *id), "is given to two nodes", fix_nodelist);
    }
    info.nodes.push_back({NodeId{*id}, node_name(map.text(prefix + "name"), *address), *address});
  }
  std::sort(info.nodes.begin(), info.nodes.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
  if (info.node(self) == nullptr) {
    return fail(Errc::invalid_config, formatted("node {}", self.get()), "is not in corosync's nodelist",
                "correct the nodelist of corosync.conf, then: duet cluster reload corosync");
  }
  return info;
}

}  // namespace duet::corosync
