// SPDX-License-Identifier: Apache-2.0
// Joins a list of strings.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace duet {

template <class Texts = std::vector<std::string>>
[[nodiscard]] std::string join(const Texts& parts, std::string_view separator) {
  std::string text;
  std::string_view between;
  for (const auto& part : parts) {
    text.append(between).append(part);
    between = separator;
  }
  return text;
}

}  // namespace duet
