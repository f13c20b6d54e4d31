// SPDX-License-Identifier: Apache-2.0
// Times and ages for people. Civil time is for display only.
#pragma once

#include <cstdint>
#include <string>

#include "core/base/duration_text.hpp"

namespace duet::cli {

/// "2026-11-22T15:04:46+01:00", in the time zone of the caller; "-" for 0, which stands for "not known".
[[nodiscard]] std::string iso_time(std::int64_t unix_ms);
/// The same with milliseconds.
[[nodiscard]] std::string iso_time_ms(std::int64_t unix_ms);
/// "Sun Nov 22 15:04:46 2026", as Pacemaker before 3.0; always English.
[[nodiscard]] std::string classic_time(std::int64_t unix_ms);
/// "2026-11-22 14:38:45Z"
[[nodiscard]] std::string utc_time(std::int64_t unix_ms);
/// Seconds with milliseconds: "1.001s".
[[nodiscard]] std::string seconds_text(std::int64_t ms);
/// "60s", "500ms": as administrators write intervals and time-outs, never "1min".
[[nodiscard]] std::string operation_time(Duration duration);

}  // namespace duet::cli
