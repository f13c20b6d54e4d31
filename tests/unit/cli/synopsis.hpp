// SPDX-License-Identifier: Apache-2.0
// The command lines of synopsis_test.cpp, which cover every command that changes something.
#pragma once

#include <string>
#include <vector>

#include "core/message/setup.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

/// `file` is a configuration that they read; they write to `output`.
[[nodiscard]] std::vector<std::string> all_synopsis_lines(const PlanFile& file, const PlanFile& output);

/// Asks duet-admind for something without changing it.
[[nodiscard]] bool only_asks(const SetupRequestBody& request);

}  // namespace duet::cli::test
