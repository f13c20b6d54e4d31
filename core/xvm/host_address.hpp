// SPDX-License-Identifier: Apache-2.0
// How duetd learns which host runs a machine. Under name_host_variable (host_mark.hpp), fence_xvm adds a line to the
// status "on" with the address of the host that gave it.
#pragma once

#include <string>
#include <string_view>

namespace duet::xvm {

inline constexpr std::string_view host_address_prefix = "Host address: ";

/// Empty if the output has no such line.
[[nodiscard]] inline std::string host_address_in(std::string_view agent_output) {
  const auto line = agent_output.find(host_address_prefix);
  if (line == std::string_view::npos) return {};
  const std::string_view rest = agent_output.substr(line + host_address_prefix.size());
  return std::string{rest.substr(0, rest.find_first_not_of("0123456789abcdef.:"))};
}

}  // namespace duet::xvm
