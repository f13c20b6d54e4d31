// SPDX-License-Identifier: Apache-2.0
// Durations as administrators write them.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace duet {

/// "30" (seconds), "30s", "2min", "500ms", "1h", also `sec m hr us d`; case does not matter (agents.md 1.5).
/// ISO 8601 too, in whole units up to days: "PT5M", "P1DT12H"; years and months only as 0, their length is not fixed.
/// Range 0 .. 10 years. Error: Errc::invalid_argument with the allowed forms.
[[nodiscard]] Result<Duration> parse_duration(std::string_view text);

/// The shortest exact form: "30s", "2min", "500ms", "0s".
[[nodiscard]] std::string format_duration(Duration duration);

/// "0s", "12s", "3min", "2h", "5d": the largest whole unit, negative ages as 0.
[[nodiscard]] std::string age_text(std::int64_t ms);

}  // namespace duet
