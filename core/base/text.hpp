// SPDX-License-Identifier: Apache-2.0
// Small work on text: case, blanks, splitting, joining and numbers. None of it depends on the locale.
#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"

namespace duet {

/// tolower(3) of a Turkish administrator would make another text of "INFINITY".
[[nodiscard]] constexpr char ascii_lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}
/// The text with A to Z as a to z; every other byte stays.
[[nodiscard]] std::string ascii_lower(std::string_view text);
/// Equal but for the case of A to Z.
[[nodiscard]] bool same_word(std::string_view a, std::string_view b);

inline constexpr std::string_view white_space = " \t\r\n";
/// The text without any of `blanks` at its beginning, at its end, or at both.
[[nodiscard]] std::string_view trimmed_front(std::string_view text, std::string_view blanks = white_space);
[[nodiscard]] std::string_view trimmed_back(std::string_view text, std::string_view blanks = white_space);
[[nodiscard]] std::string_view trimmed(std::string_view text, std::string_view blanks = white_space);

/// The parts between separators, without the empty ones: "a,,b," has two.
[[nodiscard]] std::vector<std::string_view> split(std::string_view text, std::string_view separators);
[[nodiscard]] std::vector<std::string_view> split(std::string_view text, char separator);
/// The words between runs of white space. Quotes have no meaning.
[[nodiscard]] std::vector<std::string> split_at_blanks(std::string_view text);
/// Also the empty parts, but none after a last separator: "a,,b," has three.
[[nodiscard]] std::vector<std::string_view> split_keeping_empty(std::string_view text, char separator);

/// The parts are texts, or whole numbers.
template <class Parts = std::vector<std::string>>
[[nodiscard]] std::string join(const Parts& parts, std::string_view separator) {
  std::string text;
  std::string_view between;
  for (const auto& part : parts) {
    text += between;
    if constexpr (std::integral<std::remove_cvref_t<decltype(part)>>) {
      text += std::to_string(part);
    } else {
      text += part;
    }
    between = separator;
  }
  return text;
}

/// Two lower-case digits for each byte.
[[nodiscard]] std::string to_hex(ByteView data);

/// Empty unless the text is a number and nothing else, and the type can hold it. Only a signed type takes a '-'.
template <std::integral Number>
[[nodiscard]] std::optional<Number> parse_number(std::string_view text, int base = 10) {
  Number number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

/// As parse_number(), but also empty outside of `least` to `most`.
template <std::integral Number>
[[nodiscard]] std::optional<Number> parse_between(std::string_view text, Number least, Number most) {
  const auto number = parse_number<Number>(text);
  return number && *number >= least && *number <= most ? number : std::nullopt;
}

/// As parse_number(), but any text may follow: 30 of "30s".
template <std::integral Number>
[[nodiscard]] std::optional<Number> leading_number(std::string_view text, int base = 10) {
  Number number = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), number, base).ec != std::errc{}) return std::nullopt;
  return number;
}

/// 1 to 65535.
[[nodiscard]] std::optional<std::uint16_t> parse_port(std::string_view text);

}  // namespace duet
