// SPDX-License-Identifier: Apache-2.0
// The file that gets the lines which may hold a secret, in place of the journal (SEC-SECRET 5).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace duet::log {

inline constexpr std::uintmax_t private_log_max = std::uintmax_t{4} * 1024 * 1024;

/// Appends the line with the time. A file of `size_max` bytes is first renamed to `path`.1. This call blocks. A line
/// that cannot be written is lost, as is one that the journal does not take.
void append_to_private_log(const std::string& path, std::string_view line, std::uintmax_t size_max = private_log_max);

}  // namespace duet::log
