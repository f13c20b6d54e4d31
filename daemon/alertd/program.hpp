// SPDX-License-Identifier: Apache-2.0
// The startup code that duet-alertd and duet-alert-runner share.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "platform/loop/loop.hpp"

namespace duet::alertd {

/// Gets the loop and systemd's socket, and calls `run`, which returns when the program is to end.
using ProgramBody = std::function<Result<void>(Loop& loop, UniqueFd listener, const std::function<void()>& run)>;

/// Handles --help, --version and signals, opens the log, and returns the exit status.
[[nodiscard]] int run_program(int argc, char** argv, const char* name, const char* purpose, const ProgramBody& body);

/// The user ids of root and of each of `users` that exists.
[[nodiscard]] std::vector<uid_t> root_and(const std::vector<std::string>& users);

}  // namespace duet::alertd
