// SPDX-License-Identifier: Apache-2.0
// The firewalld services that Duet installs, and the command that opens a port. tests/docs compares this table with
// the files of the services and with the manual.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "core/base/concat.hpp"

namespace duet::firewall {

struct PortRange {
  std::string protocol;  ///< "tcp" or "udp"
  unsigned first = 0;
  unsigned last = 0;
  [[nodiscard]] bool has(std::string_view other, unsigned port) const {
    return protocol == other && first <= port && port <= last;
  }
};

inline constexpr std::string_view node_service = "duet";
inline constexpr std::string_view host_service = "duet-virtd";
inline constexpr std::string_view web_service = "duet-webd";

[[nodiscard]] inline bool opens(std::string_view service, std::string_view protocol, unsigned port) {
  struct Row {
    std::string_view service;
    PortRange ports;
  };
  const std::array rows{
      Row{node_service, {"udp", 5405, 5412}}, Row{node_service, {"tcp", 2224, 2224}},
      Row{node_service, {"tcp", 1229, 1229}}, Row{node_service, {"udp", 1229, 1229}},
      Row{host_service, {"udp", 1229, 1229}}, Row{host_service, {"tcp", 1229, 1229}},
      Row{web_service, {"tcp", 9664, 9664}},
  };
  return std::any_of(rows.begin(), rows.end(),
                     [&](const Row& row) { return row.service == service && row.ports.has(protocol, port); });
}

/// The command that opens the port: by `service` if that includes it, else by number. Empty `zone`: the default zone.
[[nodiscard]] inline std::string open_command(std::string_view service, std::string_view protocol, unsigned port,
                                              std::string_view zone = {}) {
  const std::string what =
      opens(service, protocol, port) ? concat("--add-service=", service) : concat("--add-port=", port, '/', protocol);
  return concat("firewall-cmd --permanent ", zone.empty() ? "" : concat("--zone=", zone, ' '), what,
                " && firewall-cmd --reload");
}

}  // namespace duet::firewall
