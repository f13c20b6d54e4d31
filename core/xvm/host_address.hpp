// SPDX-License-Identifier: Apache-2.0
// How duetd learns which host runs a machine. Under name_host_variable (host_mark.hpp), fence_xvm adds a line to the
// status "on" with the address of the host that gave it. The agent's errors tell whether that host still answers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

namespace duet::xvm {

inline constexpr std::string_view host_address_prefix = "Host address: ";
inline constexpr std::size_t longest_address = 39;  ///< of IPv6

/// Empty if the output has no such line.
[[nodiscard]] inline std::string host_address_in(std::string_view agent_output) {
  const auto line = agent_output.find(host_address_prefix);
  if (line == std::string_view::npos) return {};
  const std::string_view rest = agent_output.substr(line + host_address_prefix.size());
  return std::string{rest.substr(0, std::min(rest.find_first_not_of("0123456789abcdef.:"), longest_address))};
}

/// What an error of the agent says about the host that ran the machine.
enum class HostSign : std::uint8_t {
  none,
  nobody_answers,
  others_answer,  ///< only other hosts have answered, and they do not know the machine
  lacks_machine,  ///< that host has answered, and no longer knows the machine
};

/// agents/fence_xvm/diagnosis.cpp must keep these phrases, and a blank on both sides of each address.
[[nodiscard]] inline HostSign host_sign_in(std::string_view error, const std::string& address) {
  if (error.contains(" knows no domain ")) {
    return error.contains(" " + address + " ") ? HostSign::lacks_machine : HostSign::others_answer;
  }
  const bool is_silence = error.contains("No host called back") || error.contains("Unable to connect to the host") ||
                          error.contains("accepted the connection, but did not answer");
  return is_silence ? HostSign::nobody_answers : HostSign::none;
}

}  // namespace duet::xvm
