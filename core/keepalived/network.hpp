// SPDX-License-Identifier: Apache-2.0
// The lines of virtual_ipaddress and virtual_routes.
#pragma once

#include <optional>

#include "core/keepalived/conf.hpp"
#include "core/keepalived/statements.hpp"

namespace duet::keepalived {

/// `interface` is the instance's. Each adds the findings of the line, and gives nothing if the line is lost.
[[nodiscard]] std::optional<Address> read_address(const Statement& line, std::string_view interface,
                                                  Findings& findings);
/// `addresses` are the instance's.
[[nodiscard]] std::optional<Route> read_route(const Statement& line, const std::vector<Address>& addresses,
                                              Findings& findings);

/// As the kernel allows it, and in ASCII.
[[nodiscard]] bool is_interface_name(std::string_view name);

}  // namespace duet::keepalived
