// SPDX-License-Identifier: Apache-2.0
// The floor of versions, for those who know a machine's version from its duet-admind.
#pragma once

#include <string>
#include <string_view>

#include "core/model/features.hpp"

namespace duet::setup {

/// Whether `version` is a release that this one does not work beside.
[[nodiscard]] inline bool is_below_floor(std::string_view version) {
  for (std::uint16_t minor = 1; minor < oldest_minor; ++minor) {
    if (release_of_minor(minor) == version) return true;
  }
  return false;
}

[[nodiscard]] inline std::string floor_advice(const std::string& node) {
  return "on " + node + ": upgrade to " + std::string{oldest_release} + " first";
}

}  // namespace duet::setup
