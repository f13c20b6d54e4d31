// SPDX-License-Identifier: Apache-2.0
// Joins a list of strings.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace duet {

[[nodiscard]] inline std::string join(const std::vector<std::string>& parts, std::string_view separator) {
  std::string text;
  for (const auto& part : parts) {
    if (&part != &parts.front()) text += separator;
    text += part;
  }
  return text;
}

}  // namespace duet
