// SPDX-License-Identifier: Apache-2.0
// See haproxy_binds.hpp.
#include "daemon/execd/readiness/haproxy_binds.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <sstream>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::execd {

namespace {

using Bind = std::pair<net::IpAddress, std::string>;  ///< with the port

std::optional<net::IpAddress> address_of_host(const std::string& host, const std::string& hosts) {
  if (const auto address = net::IpAddress::parse(host)) return *address;
  std::istringstream lines{hosts};
  for (std::string line; std::getline(lines, line);) {
    const std::vector<std::string> words = split_at_blanks(line.substr(0, line.find('#')));
    if (!std::ranges::contains(words, host)) continue;
    if (const auto address = net::IpAddress::parse(words.front())) return *address;
  }
  return std::nullopt;
}

void add_binds(const std::string& list, const std::string& hosts, std::set<Bind>& binds) {
  std::istringstream endpoints{list};
  for (std::string endpoint; std::getline(endpoints, endpoint, ',');) {
    std::erase_if(endpoint, [](char c) { return c == '[' || c == ']' || c == '*'; });
    const char* const any = endpoint.contains("6@") ? "::" : "0.0.0.0";
    for (const std::string_view prefix : {"ipv4@", "ipv6@", "tcp@", "tcp4@", "tcp6@"}) {
      if (endpoint.starts_with(prefix)) endpoint.erase(0, prefix.size());
    }
    const std::size_t colon = endpoint.rfind(':');
    const auto address = address_of_host(colon == 0 ? any : endpoint.substr(0, colon), hosts);
    if (address && colon != std::string::npos) binds.emplace(*address, endpoint.substr(colon + 1));
  }
}

/// Leaves out the lines whose effect depends on more than their address, and the sections that are disabled.
std::set<Bind> plain_binds(const std::string& configuration, const std::string& hosts) {
  constexpr auto sections =
      std::to_array<std::string_view>({"global", "defaults", "frontend", "backend", "listen", "peers", "log-forward"});
  std::set<Bind> binds;
  std::set<Bind> of_section;
  bool is_disabled = false;
  bool defaults_disable = false;
  bool in_defaults = false;
  std::istringstream lines{configuration};
  int conditions = 0;
  for (std::string line; std::getline(lines, line);) {
    const std::vector<std::string> words = split_at_blanks(line.substr(0, line.find('#')));
    const auto has = [&](const char* word) { return std::ranges::contains(words, word); };
    conditions += (has(".if") ? 1 : 0) - (has(".endif") ? 1 : 0);
    if (words.empty()) continue;
    if (std::ranges::contains(sections, words[0])) {
      if (!is_disabled) binds.merge(of_section);
      of_section.clear();
      if (in_defaults) defaults_disable = is_disabled;
      in_defaults = words[0] == "defaults";
      is_disabled = defaults_disable && (words[0] == "frontend" || words[0] == "listen");
    }
    if (words[0] == "disabled" || words[0] == "enabled") is_disabled = words[0] == "disabled";
    const bool is_socket = words.size() > 2 && words[0] == "stats" && words[1] == "socket";
    if (words.size() < 2 || (words[0] != "bind" && !is_socket) || conditions > 0) continue;
    if (!has("transparent") && !has("namespace") && !has("interface"))
      add_binds(words[is_socket ? 2 : 1], hosts, of_section);
  }
  if (!is_disabled) binds.merge(of_section);
  return binds;
}

}  // namespace

std::string new_bind_fault(const std::string& before, const std::string& after,
                           const std::vector<net::Listener>& listeners,
                           const std::function<bool(const net::IpAddress&)>& can_bind, const std::string& hosts) {
  const std::set<Bind> old = plain_binds(before, hosts);
  for (const Bind& bind : plain_binds(after, hosts)) {
    if (old.contains(bind)) continue;
    const std::string host = bind.first.to_string();
    const std::string endpoint =
        (bind.first.family() == net::Family::ipv6 ? "[" + host + "]:" : host + ":") + bind.second;
    if (!bind.first.is_unspecified() && !can_bind(bind.first))
      return formatted("bind {}: that is neither an address of this node nor a floating one", endpoint);
    const auto collides = [&](const net::Listener& one) { return endpoints_collide(endpoint, one.endpoint); };
    // haproxy itself may hold a port of the old file.
    if (!std::ranges::contains(old, bind.second, &Bind::second) && std::ranges::any_of(listeners, collides))
      return formatted("bind {0}: the port is taken; ss -ltnp sport = :{1} shows by whom", endpoint, bind.second);
  }
  return {};
}

}  // namespace duet::execd
