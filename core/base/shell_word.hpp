// SPDX-License-Identifier: Apache-2.0
// Quoting for the commands that Duet prints. Ids and node names need none, but paths, units and values do.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "core/base/concat.hpp"
#include "core/base/escape.hpp"

namespace duet {

/// One word as a shell would need it to be typed again.
[[nodiscard]] inline std::string shell_word(std::string_view word) {
  const auto plain = [](char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
           std::string_view{"-_.,:=/@+%"}.contains(c);
  };
  if (!word.empty() && std::ranges::all_of(word, plain)) return std::string{word};
  std::string text = "'";
  while (true) {
    const std::size_t length = printable_length(word, "\n");
    for (const char c : word.substr(0, length)) text += c == '\'' ? std::string{"'\\''"} : std::string{c};
    if (length == word.size()) return text + "'";
    // The terminal must not get this byte, and dash does not know $'...'.
    const unsigned byte = static_cast<unsigned char>(word[length]);
    text += concat(R"sh('"$(printf '\)sh", byte / 64, byte / 8 % 8, byte % 8, R"sh(')"')sh");
    word.remove_prefix(length + 1);
  }
}

}  // namespace duet
