// SPDX-License-Identifier: Apache-2.0
// Parses the human-readable output of agents: ocf_log lines, and whatever the programs that they call print.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace duet {

struct AgentLine {
  enum class Severity : std::uint8_t { plain, debug, info, warning, error };
  Severity severity = Severity::plain;  ///< plain: the line has no severity tag
  std::string_view text;                ///< without time stamp and severity; not escaped
};

/// The lines that are not blank. They point into `output`.
[[nodiscard]] std::vector<AgentLine> agent_lines(std::string_view output);

/// The reason of a failure for an agent that gave none: its last error, and the last plain line if that came later.
/// A service's closing summary gives way to the line that names the error.
/// Without either, its last warning. Escaped, at most 360 bytes; may be empty.
[[nodiscard]] std::string last_error(std::string_view output);

}  // namespace duet
