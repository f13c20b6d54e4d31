// SPDX-License-Identifier: Apache-2.0
// The one rule for the names of parameters and attributes, for validate() and for the calls of agents.
#pragma once

#include <algorithm>
#include <string_view>

#include "core/base/limits.hpp"

namespace duet {

/// Printable ASCII without blanks and '=', so that NAME=VALUE can be a variable of an environment or a line of a fence
/// agent's input. Stores hold such names and both nodes judge each change by this rule, so it must not become stricter.
[[nodiscard]] inline bool is_attribute_name(std::string_view name) {
  return !name.empty() && name.size() <= limits::name_length &&
         std::all_of(name.begin(), name.end(), [](char c) { return c > ' ' && c < 0x7F && c != '='; });
}

}  // namespace duet
