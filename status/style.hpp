// SPDX-License-Identifier: Apache-2.0
// Colours of state words: green, yellow, red, magenta, and none for what is off on purpose.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace duet::cli {

enum class Tone : std::uint8_t { ok, warning, down, unknown, neutral };

[[nodiscard]] inline Tone tone_of_word(std::string_view word) {
  const auto is = [&](std::string_view other) { return word.starts_with(other); };
  if (is("Started") || is("Promoted") || is("Unpromoted") || is("OK") || is("online") || is("Online")) return Tone::ok;
  if (is("FAILED") || is("DOWN") || is("UNCLEAN") || is("OFFLINE")) return Tone::down;
  return is("UNKNOWN") ? Tone::unknown : Tone::warning;
}

/// The word in the colour of the tone, or plain.
[[nodiscard]] inline std::string styled(std::string_view word, Tone tone, bool color) {
  if (!color || tone == Tone::neutral) return std::string{word};
  constexpr std::array codes{"\033[32m", "\033[33m", "\033[31m", "\033[35m"};
  return codes.at(static_cast<std::size_t>(tone)) + std::string{word} + "\033[0m";
}

[[nodiscard]] inline std::string styled(std::string_view word, bool color) {
  return styled(word, tone_of_word(word), color);
}

}  // namespace duet::cli
