// SPDX-License-Identifier: Apache-2.0
// Finds the error in what a failed fence agent has printed. The agents of the fence-agents package print warnings
// before it and a hint at their usage after it.
#pragma once

#include <algorithm>
#include <string_view>

#include "core/base/text.hpp"

namespace duet {

/// The last line that is logged as an error, without its time and level. Failing that, the last line that is neither
/// a lesser log message nor indented, such as the end of a traceback. Empty if there is neither.
[[nodiscard]] inline std::string_view fence_agent_error(std::string_view output) {
  constexpr std::string_view error_level = "ERROR: ";
  std::string_view logged;
  std::string_view plain;
  for (const std::string_view written : split(output, '\n')) {
    const std::string_view line = trimmed_back(written);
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
