// SPDX-License-Identifier: Apache-2.0
// The errors of duet-admind as failures of a command.
#pragma once

#include "cli/words/failure.hpp"

namespace duet::cli {

/// Longest line of duet-admind that is shown: parts of it may come from another machine.
inline constexpr std::size_t longest_setup_line = 400;

/// Converts an error of duet-admind into a failure that the user can read.
[[nodiscard]] Failure failure_of(const Error& error);

}  // namespace duet::cli
