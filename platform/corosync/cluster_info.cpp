// SPDX-License-Identifier: Apache-2.0
// Keys of the configuration map to the values that duetd needs.
#include "platform/corosync/cluster_info.hpp"

#include <fmt/format.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>
#include <future>
#include <memory>
#include <thread>

#include "core/base/limits.hpp"
#include "platform/corosync/cmap.hpp"

namespace duet::corosync {
namespace {

/// corosync's nodelist has positions 0 .. 31 and no gaps that people make on purpose; a gap is skipped all the same.
constexpr unsigned max_positions = 32;

constexpr const char* fix_nodelist = "give every node in the nodelist of corosync.conf its own nodeid and a name";

/// Links may have any numbers; link 0 need not exist.
std::optional<std::string> first_address(const Cmap& map, const std::string& node_prefix) {
  for (std::size_t link = 0; link < limits::links; ++link) {
    if (auto address = map.text(fmt::format("{}ring{}_addr", node_prefix, link))) return address;
  }
  return std::nullopt;
}

using SocketAddress = std::shared_ptr<addrinfo>;

/// Null if the text is not a numeric address.
SocketAddress numeric_address(const std::string& text) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST;
  addrinfo* found = nullptr;
  if (getaddrinfo(text.c_str(), nullptr, &hints, &found) != 0) return nullptr;
  return {found, &freeaddrinfo};
}

std::string name_of_socket(const sockaddr* address, int flags) {
  const socklen_t size = address->sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
  std::array<char, NI_MAXHOST> name{};
  return getnameinfo(address, size, name.data(), name.size(), nullptr, 0, flags) == 0 ? name.data() : "";
}

bool is_own_address(const sockaddr* address) {
  ifaddrs* all = nullptr;
  if (getifaddrs(&all) != 0) return false;
  const std::unique_ptr<ifaddrs, decltype(&freeifaddrs)> owner{all, &freeifaddrs};
  const std::string wanted = name_of_socket(address, NI_NUMERICHOST);
  for (const ifaddrs* own = all; own != nullptr; own = own->ifa_next) {
    if (own->ifa_addr == nullptr || own->ifa_addr->sa_family != address->sa_family) continue;
    if (name_of_socket(own->ifa_addr, NI_NUMERICHOST) == wanted) return true;
  }
  return false;
}

}  // namespace

bool has_quorum_device(const Cmap& map) {
  return !map.text("quorum.device.model").value_or("").empty();
}

std::string node_name(const std::optional<std::string>& name, const std::string& address) {
  return name.value_or(numeric_address(address) ? "" : address);
}

std::string host_name_at(const std::string& address) {
  const SocketAddress socket = numeric_address(address);
  std::array<char, HOST_NAME_MAX + 1> buffer{};
  if (!socket || gethostname(buffer.data(), buffer.size() - 1) != 0) return {};
  std::string own = buffer.data();
  if (is_own_address(socket->ai_addr)) return own;
  // The resolver has no time limit of its own that a caller could set, and the other node waits for this one's hello.
  std::packaged_task<std::string()> lookup{[socket] { return name_of_socket(socket->ai_addr, NI_NAMEREQD); }};
  auto answer = lookup.get_future();
  std::thread{std::move(lookup)}.detach();
  if (answer.wait_for(1s) != std::future_status::ready) return {};
  const std::string name = answer.get();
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
  // As corosync.conf(5) says: secauth chooses the defaults, and the crypto_* options override them.
  const bool secauth = map.text("totem.secauth") == "on";
  info.cipher = map.text("totem.crypto_cipher").value_or(secauth ? "aes256" : "none");
  info.hash = map.text("totem.crypto_hash").value_or(secauth ? "sha256" : "none");
  info.quorum_device = has_quorum_device(map);
  info.token = std::chrono::milliseconds{map.number("runtime.config.totem.token").value_or(0)};
  info.consensus = std::chrono::milliseconds{map.number("runtime.config.totem.consensus").value_or(0)};
  for (unsigned position = 0; position < max_positions; ++position) {
    const std::string prefix = fmt::format("nodelist.node.{}.", position);
    const auto address = first_address(map, prefix);
    if (!address) continue;
    const auto id = map.number(prefix + "nodeid");
    if (!id || *id == 0) return fail(Errc::invalid_config, "node " + *address, "has no nodeid", fix_nodelist);
    if (info.node(NodeId{*id}) != nullptr) {
      return fail(Errc::invalid_config, fmt::format("nodeid {}", *id), "is given to two nodes", fix_nodelist);
    }
    info.nodes.push_back({NodeId{*id}, node_name(map.text(prefix + "name"), *address), *address});
  }
  std::sort(info.nodes.begin(), info.nodes.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
  if (info.node(self) == nullptr) {
    return fail(Errc::invalid_config, fmt::format("node {}", self.get()), "is not in corosync's nodelist",
                fix_nodelist);
  }
  return info;
}

}  // namespace duet::corosync
