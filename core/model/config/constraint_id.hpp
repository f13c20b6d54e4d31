// SPDX-License-Identifier: Apache-2.0
// The form of a constraint's id: one rule for the validation and for what is read from a wire or a disk.
#pragma once

#include <algorithm>
#include <string_view>

#include "core/base/limits.hpp"

namespace duet {

/// Constraint ids are made by us from other ids and scores, so they may be longer than what people choose.
inline constexpr std::size_t constraint_id_length = 3 * limits::id_length + 32;

/// A letter or '_', then letters, digits, '_', '.', '-', '+'.
[[nodiscard]] inline bool is_constraint_id(std::string_view id) {
  const auto first = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; };
  const auto later = [&](char c) { return first(c) || (c >= '0' && c <= '9') || c == '.' || c == '-' || c == '+'; };
  return !id.empty() && id.size() <= constraint_id_length && first(id.front()) && std::ranges::all_of(id, later);
}

}  // namespace duet
