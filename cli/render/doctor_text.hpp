// SPDX-License-Identifier: Apache-2.0
// What `duet doctor` prints.
#pragma once

#include <string>
#include <vector>

#include "core/doctor/report.hpp"

namespace duet::cli {

/// A line for each finding with what mends it, and the sum. `all`: what passed, too.
/// Lines are broken between words to fit `columns`, unless that is 0.
[[nodiscard]] std::string doctor_text(const std::vector<doctor::Check>& checks, bool all, bool color,
                                      std::size_t columns = 0);
/// Schema duet.doctor/1: every check.
[[nodiscard]] std::string doctor_json(const std::vector<doctor::Check>& checks);

}  // namespace duet::cli
