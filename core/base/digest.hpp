// SPDX-License-Identifier: Apache-2.0
// Digests: SHA-256 where a chain or an identity depends on it, a quick 64-bit one for comparing states (S16).
#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"

namespace duet {

using Sha256 = std::array<std::uint8_t, 32>;

[[nodiscard]] Sha256 sha256(ByteView data);
/// Only to compare with the digests that Pacemaker has recorded.
[[nodiscard]] std::string md5_hex(ByteView data);

/// Over everything that is added, in order. For comparing, never for security. The same on every machine: nodes compare
/// their states by it. Length is mixed in with strings, so that ("ab","c") and ("a","bc") differ.
class QuickDigest {
 public:
  /// Each step can be undone: whatever was different before stays different.
  void add(std::uint64_t number) {
    value_ = (value_ ^ number) * factor;
    value_ ^= value_ >> 32U;
  }
  void add(std::string_view text) {
    add(std::uint64_t{text.size()});
    for (; text.size() >= word_size; text.remove_prefix(word_size)) add(word(text.data()));
    if (!text.empty()) add(short_word(text));
  }
  [[nodiscard]] std::uint64_t value() const { return value_; }

 private:
  static constexpr std::uint64_t factor = 0x9E3779B97F4A7C15ULL;  // odd, its bits as if by chance: 2^64 / golden ratio
  static constexpr std::size_t word_size = sizeof(std::uint64_t);
  /// Eight bytes, the first one lowest.
  static std::uint64_t word(const char* bytes) {
    std::uint64_t word = 0;
    std::memcpy(&word, bytes, word_size);
    return std::endian::native == std::endian::little ? word : __builtin_bswap64(word);
  }
  /// The same of fewer; a copy of unknown length would be a call.
  static std::uint64_t short_word(std::string_view bytes) {
    std::uint64_t word = 0;
    for (std::size_t i = bytes.size(); i > 0; --i) word = word << 8U | static_cast<unsigned char>(bytes[i - 1]);
    return word;
  }
  std::uint64_t value_ = factor;
};

}  // namespace duet
