// SPDX-License-Identifier: Apache-2.0
// import: shows the commands that one or two keepalived.conf convert to.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Whether the argument is NODE=FILE or NODE=, and not the name of a file.
[[nodiscard]] bool names_a_node(const std::string& argument);

/// Also if it is saved as UTF-16, so that the error can say so.
[[nodiscard]] bool looks_like_keepalived(std::string_view text);

/// `first_text` is that of the first file, which may have been standard input.
[[nodiscard]] Outcome<Exit> import_keepalived(Shell& shell, const std::vector<std::string>& arguments,
                                              const std::string& first_text);

}  // namespace duet::cli
