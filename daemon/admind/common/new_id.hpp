// SPDX-License-Identifier: Apache-2.0
// Names that nobody else gives: of a change, of a secret.
#pragma once

#include <array>
#include <cstdint>
#include <string>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "platform/clock/random.hpp"

namespace duet::admind {

/// 32 lower-case hexadecimal digits by chance.
[[nodiscard]] inline std::string new_id() {
  std::array<std::uint8_t, 16> random{};
  fill_random(random);
  return to_hex(random);
}

}  // namespace duet::admind
