// SPDX-License-Identifier: Apache-2.0
// Reports of drills on this machine: a folder below /var/lib/duet, for root.
#pragma once

#include <string>
#include <vector>

#include "cli/words/failure.hpp"

namespace duet::cli {

/// Keeps the report under this name; of more than 100 the oldest go. Returns its path. Errors: of the system, as for
/// who is not root.
[[nodiscard]] Outcome<std::string> keep_drill(const std::string& state_directory, const std::string& name,
                                              const std::string& report);
/// Their texts, oldest first. Errors: of the system, as for who is not root; that there are none is no error.
[[nodiscard]] Outcome<std::vector<std::string>> kept_drills(const std::string& state_directory);

}  // namespace duet::cli
