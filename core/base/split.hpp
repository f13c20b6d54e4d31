// SPDX-License-Identifier: Apache-2.0
// Splits a text into words.
#pragma once

#include <iterator>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace duet {

/// Returns the words between runs of white space. Quotes have no meaning.
[[nodiscard]] inline std::vector<std::string> split_at_blanks(std::string_view text) {
  std::istringstream stream{std::string{text}};
  return {std::istream_iterator<std::string>{stream}, {}};
}

}  // namespace duet
