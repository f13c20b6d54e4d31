// SPDX-License-Identifier: Apache-2.0
// How duetd learns that an answer of fence_xvm came from duet-virtd, whose "off" is exact, and not from fence_virtd.
// The host begins its challenge with a mark, which other agents take for random bytes (fence-xvm.md).
#pragma once

#include <string_view>

namespace duet::xvm {

inline constexpr std::string_view challenge_mark = "DUETVIRT";

/// With this variable in its environment, the agent prints `host_line_text` for an answer of a host that sent the mark.
/// Other callers get the output of the original agent.
inline constexpr const char* name_host_variable = "DUET_NAME_HOST";
inline constexpr const char* host_line_text = "Host: duet-virtd\n";

[[nodiscard]] inline bool names_duet_virtd(std::string_view agent_output) {
  return agent_output.contains(host_line_text);
}

}  // namespace duet::xvm
