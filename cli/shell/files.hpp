// SPDX-License-Identifier: Apache-2.0
// Files that an argument names.
#pragma once

#include <string>
#include <string_view>

#include "cli/words/failure.hpp"
#include "core/base/result.hpp"

namespace duet::cli {

/// At most 64 KiB of a regular file. Errors: 1 with the system's words.
[[nodiscard]] Outcome<std::string> read_small_file(const std::string& path);

[[nodiscard]] bool is_same_file(const std::string& one, const std::string& other);

/// What is there is replaced as a whole, durably, or stays as it is. A device or a pipe is written to: to put a file in
/// the place of /dev/null would take it from the whole machine. Error: Errc::storage, with path and reason in `what`.
[[nodiscard]] Result<void> write_named_file(const std::string& path, std::string_view content);

}  // namespace duet::cli
