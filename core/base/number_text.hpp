// SPDX-License-Identifier: Apache-2.0
// Reading a whole number from text.
#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>

namespace duet {

/// Empty unless the text is digits and nothing else, and the type can hold their value.
template <std::unsigned_integral Number>
[[nodiscard]] std::optional<Number> parse_number(std::string_view text, int base = 10) {
  Number number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

}  // namespace duet
