// SPDX-License-Identifier: Apache-2.0
// Reads the file of `apply`, `diff -f` and `simulate -f`: commands, JSON or a CIB.
#pragma once

#include <string>

#include "cli/change/declared/declared.hpp"

namespace duet::cli {

/// declared_config() of that file; "-" is standard input. `ask` is used only for a file of commands. Errors: 1 it
/// cannot be read, 65 it is invalid; for commands with the line.
[[nodiscard]] Outcome<Declared> declared_file(Shell& shell, const ClusterConfig& now, const std::string& path,
                                              bool prune, const SecretSource& ask = {});

}  // namespace duet::cli
