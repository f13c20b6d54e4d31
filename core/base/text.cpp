// SPDX-License-Identifier: Apache-2.0
// Small work on text.
#include "core/base/text.hpp"

#include <algorithm>

namespace duet {

std::string ascii_lower(std::string_view text) {
  std::string out{text};
  for (char& c : out) c = ascii_lower(c);
  return out;
}

bool same_word(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, [](char x, char y) { return ascii_lower(x) == ascii_lower(y); });
}

std::string_view trimmed_front(std::string_view text, std::string_view blanks) {
  return text.substr(std::min(text.find_first_not_of(blanks), text.size()));
}

std::string_view trimmed_back(std::string_view text, std::string_view blanks) {
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

std::string_view trimmed(std::string_view text, std::string_view blanks) {
  return trimmed_back(trimmed_front(text, blanks), blanks);
}

std::vector<std::string_view> split(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> parts;
  while (!(text = trimmed_front(text, separators)).empty()) {
    parts.push_back(text.substr(0, text.find_first_of(separators)));
    text.remove_prefix(parts.back().size());
  }
  return parts;
}

std::vector<std::string_view> split(std::string_view text, char separator) {
  auto parts = split_keeping_empty(text, separator);  // one separator is found much faster than one of several
  std::erase(parts, std::string_view{});
  return parts;
}

std::vector<std::string> split_at_blanks(std::string_view text) {
  const auto words = split(text, " \t\n\v\f\r");
  return {words.begin(), words.end()};
}

std::vector<std::string_view> split_keeping_empty(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    parts.push_back(text.substr(0, text.find(separator)));
    text.remove_prefix(std::min(parts.back().size() + 1, text.size()));
  }
  return parts;
}

std::string to_hex(ByteView data) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string text(data.size() * 2, '0');
  auto* out = text.data();
  for (const std::uint8_t byte : data) {
    *out++ = digits[byte >> 4];
    *out++ = digits[byte & 0x0FU];
  }
  return text;
}

std::optional<std::uint16_t> parse_port(std::string_view text) {
  return parse_between<std::uint16_t>(text, 1, 65'535);
}

}  // namespace duet
