// SPDX-License-Identifier: Apache-2.0
// What duet-virtd takes from fence_virt.conf: values checked, defaults filled in. Pure.
//
// What this version cannot do (other listeners, other back ends) is refused: half a fence device is worse than none.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/fencehost/conf_tree.hpp"
#include "core/fencehost/holds.hpp"
#include "core/fencehost/permissions.hpp"
#include "core/xvm/request.hpp"

namespace duet::fencehost {

inline constexpr const char* default_conf_file = "/etc/fence_virt.conf";
inline constexpr std::size_t uris_max = 16;

enum class Listener : std::uint8_t { multicast, tcp };
/// As in the file: the value of fence_virtd/listener, and the name of the section under `listeners`.
[[nodiscard]] const char* to_string(Listener listener);
[[nodiscard]] std::optional<Listener> parse_listener(std::string_view name);

struct HostConfig {
  Listener listener = Listener::multicast;
  std::string key_file{xvm::default_key_file};
  xvm::HashType least_hash = xvm::HashType::sha256;  ///< weaker datagrams are dropped
  xvm::HashType auth = xvm::HashType::sha256;        ///< of the challenges, exactly this one
  net::Family family = net::Family::ipv4;
  net::IpAddress group;                      ///< multicast
  net::IpAddress address;                    ///< of the TCP listener; may be unspecified, for all of this machine
  std::uint16_t port = xvm::default_port;    ///< 1 .. 65535
  std::string interface;                     ///< empty: the kernel's choice by its routes
  std::vector<std::string> uris;             ///< 1 .. uris_max
  std::optional<std::vector<Group>> groups;  ///< nullopt: no `groups` section
  Duration pause_hold = pause_hold_default;
  bool foreground = false;
  bool wait_for_init = false;
  int debug = 0;
  std::vector<std::string> warnings;  ///< to be logged at start, one line each
};

/// Error: Errc::invalid_config, naming section and value; Errc::refused for what a later version may do.
[[nodiscard]] Result<HostConfig> read_host_config(const ConfNode& root);

}  // namespace duet::fencehost
