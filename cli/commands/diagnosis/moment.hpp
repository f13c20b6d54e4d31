// SPDX-License-Identifier: Apache-2.0
// Moments as people type them: a time of the clock, or how long ago.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "cli/words/failure.hpp"

namespace duet::cli {

/// "10min" (ago), "15:04", "15:04:46", "2026-11-22", "2026-11-22 15:04:46", "@SECONDS", or as `duet events` prints it,
/// with a time zone. Milliseconds since 1970. 64 with the allowed forms for anything else.
[[nodiscard]] Outcome<std::int64_t> to_moment(std::string_view option, const std::string& text, std::int64_t now_ms);

}  // namespace duet::cli
