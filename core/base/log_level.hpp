// SPDX-License-Identifier: Apache-2.0
// How much a line of a log matters.
#pragma once

#include <cstdint>

namespace duet {

enum class LogLevel : std::uint8_t { debug, info, notice, warning, error };

}  // namespace duet
