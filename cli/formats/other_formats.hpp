// SPDX-License-Identifier: Apache-2.0
// Recognizes the files that people mistake for a CIB or a backup, for an error that says how to get the right one.
#pragma once

#include <optional>
#include <string_view>

#include "cli/words/failure.hpp"

namespace duet::cli {

/// Error 65 for the text of crmsh or pcs, a list of commands, corosync.conf, an archive or an empty file. Only
/// the beginning is read.
[[nodiscard]] std::optional<Failure> other_format(std::string_view text);

/// It is neither XML nor JSON, and none of those other formats.
[[nodiscard]] bool may_be_commands(std::string_view text);

}  // namespace duet::cli
