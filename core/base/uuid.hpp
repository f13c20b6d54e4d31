// SPDX-License-Identifier: Apache-2.0
// UUIDs of machines: as hypervisors, firmware and fence devices write them.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "core/base/text.hpp"

namespace duet {

/// True for 8-4-4-4-12 hexadecimal digits.
[[nodiscard]] inline bool is_uuid(std::string_view word) {
  constexpr std::string_view form = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  const auto fits = [](char c, char wanted) {
    const char low = ascii_lower(c);
    return wanted == '-' ? c == '-' : (low >= '0' && low <= '9') || (low >= 'a' && low <= 'f');
  };
  return std::equal(word.begin(), word.end(), form.begin(), form.end(), fits);
}

/// The same machine: equal, or with the first three fields in the other byte order, which firmware before SMBIOS 2.6
/// has. Both in lower case.
[[nodiscard]] inline bool same_machine(std::string_view uuid, std::string_view other) {
  if (!is_uuid(uuid) || !is_uuid(other)) return false;
  if (uuid == other) return true;
  constexpr std::array<std::size_t, 8> order{6, 4, 2, 0, 11, 9, 16, 14};  // of the bytes of the first three fields
  std::string turned;
  for (std::size_t i = 0; i < order.size(); ++i) {
    if (i == 4 || i == 6) turned += '-';
    turned += uuid.substr(order[i], 2);
  }
  return turned == other.substr(0, 18) && uuid.substr(18) == other.substr(18);
}

}  // namespace duet
