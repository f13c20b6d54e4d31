// SPDX-License-Identifier: Apache-2.0
// Story scripts: a plan, and below "----" what people would tell of the run. tests/scenario holds them.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "core/trace/trace.hpp"
#include "tests/sim/plan.hpp"

namespace duet::sim {

/// The run of a plan from its first fault on, in sentences: decisions with their reasons, no times, no numbers that
/// change with each refactoring; until everything is repaired. The last lines say how it ended after that.
[[nodiscard]] std::string tell(const Plan& plan);

/// Tells the stories of these files again and compares; `rewrite`: writes what is told now into the files. Prints a
/// line for each, and of a difference the first line. 0: all are as written; 1: one is not, or there is none; 64:
/// cannot be read.
[[nodiscard]] int check_stories(const std::vector<std::filesystem::path>& paths, bool rewrite);

}  // namespace duet::sim
