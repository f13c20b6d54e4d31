// SPDX-License-Identifier: Apache-2.0
// Table-driven CRC32C, eight bytes at a time ("slicing"): no instruction set is assumed.
#include "core/base/crc32c.hpp"

#include <array>
#include <utility>

namespace duet {

namespace {

constexpr std::size_t slice = 8;
using CrcTables = std::array<std::array<std::uint32_t, 256>, slice>;

/// Table n: what a byte adds when n more bytes follow it.
constexpr CrcTables make_tables() {
  constexpr std::uint32_t reflected_polynomial = 0x82F63B78U;
  CrcTables made{};
  for (std::uint32_t byte = 0; byte < 256; ++byte) {
    std::uint32_t value = byte;
    for (auto& table : made) {
      for (int bit = 0; bit < 8; ++bit) value = (value >> 1) ^ ((value & 1U) != 0 ? reflected_polynomial : 0U);
      table[byte] = value;
    }
  }
  return made;
}

constexpr CrcTables tables = make_tables();

}  // namespace

std::uint32_t crc32c(ByteView data) {
  std::uint32_t value = 0xFFFFFFFFU;
  for (; data.size() >= slice; data = data.subspan(slice)) {
    const std::uint64_t before = std::exchange(value, 0);
    for (std::size_t i = 0; i < slice; ++i) value ^= tables[slice - 1 - i][((before >> (8 * i)) ^ data[i]) & 0xFFU];
  }
  for (const std::uint8_t byte : data) value = (value >> 8) ^ tables[0][(value ^ byte) & 0xFFU];
  return value ^ 0xFFFFFFFFU;
}

}  // namespace duet
