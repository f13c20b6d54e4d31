// SPDX-License-Identifier: Apache-2.0
// Finds the error in what a failed fence agent has printed. The agents of the fence-agents package print warnings
// before it and a hint at their usage after it.
#pragma once

#include <algorithm>
#include <string_view>

namespace duet {

/// The last line that is logged as an error, without its time and level. Failing that, the last line that is neither
/// a lesser log message nor indented, such as the end of a traceback. Empty if there is neither.
[[nodiscard]] inline std::string_view fence_agent_error(std::string_view output) {
  constexpr std::string_view error_level = "ERROR: ";
  std::string_view logged;
  std::string_view plain;
  while (!output.empty()) {
    std::string_view line = output.substr(0, output.find('\n'));
    output.remove_prefix(std::min(line.size() + 1, output.size()));
    line = line.substr(0, line.find_last_not_of(" \t\r") + 1);
    const auto has = [&](std::string_view part) { return line.contains(part); };
    if (line.empty() || has("Please use '-h' for usage") || has("WARNING: ") || has("Warning: ") || has("INFO: ") ||
        has("DEBUG: "))
      continue;
    if (has(error_level)) {
      logged = line.substr(line.find(error_level) + error_level.size());
    } else if (line.front() != ' ' && line.front() != '\t') {
      plain = line;
    }
  }
  return logged.empty() ? plain : logged;
}

}  // namespace duet
