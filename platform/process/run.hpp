// SPDX-License-Identifier: Apache-2.0
// Runs a program and waits for its end, within limits of time and output. It blocks, so it is not for a main loop.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "platform/process/child.hpp"

namespace duet {

enum class StandardError : std::uint8_t { discarded, with_output, inherited };

struct ProgramRun {
  std::string program = {};          ///< path; empty: the first word of the command
  std::vector<std::string> command;  ///< argv, with argv[0]
  std::vector<std::string> environment = {"PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C"};
  std::string_view input = {};
  Duration limit = 10s;
  StandardError errors = StandardError::discarded;
  std::size_t output_max = 64UL * 1024;  ///< further bytes are read and dropped
  /// False: the program gets its own session, and its process group is killed at the end. True: it stays in the
  /// caller's group, so Ctrl-C reaches it, and a daemon that it starts lives on.
  bool children_survive = false;
  /// Called whenever output has arrived, and may consume it. True dismisses the program.
  std::function<bool(std::string& output)> has_enough = {};
  std::optional<Account> account = {};  ///< absent: the caller's
};

struct FinishedRun {
  ProcessEnd end = {};
  std::string output = {};
  UniqueFd undead = {};  ///< the pidfd of a program that has outlived SIGKILL, as on a hung file system
};

/// Error: backend, if the program cannot be started.
[[nodiscard]] Result<FinishedRun> run_to_end(const ProgramRun& run);

}  // namespace duet
