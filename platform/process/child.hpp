// SPDX-License-Identifier: Apache-2.0
// Starting programs, and holding on to processes by pidfd: a process id alone may belong to another process by now.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet {

struct Account {
  uid_t user = 0;
  gid_t group = 0;
  std::vector<gid_t> further_groups = {};
};

struct SpawnRequest {
  std::string program;                           ///< path
  std::vector<std::string> arguments;            ///< argv, with argv[0]
  std::vector<std::string> environment;          ///< complete
  std::vector<std::pair<int, int>> descriptors;  ///< {number in the child, ours}; every other one is closed there
  bool own_session = false;                      ///< so that kill(-pid) reaches what it starts, too
  std::optional<Account> account = {};           ///< absent: the caller's
};

struct Child {
  pid_t pid = 0;
  UniqueFd pidfd;  ///< readable once the process has ended
};

/// Starts a program with all signals unblocked and at their defaults; 0, 1, 2 are the null device unless given. Returns
/// once the program is executing. The caller reaps it with reap(). Error: backend, with errno's text.
[[nodiscard]] Result<Child> spawn(const SpawnRequest& request);

/// Lets this process have as many open files as it ever may. What it spawns has the limit of before: programs exist
/// that fail with more, and some go through all numbers. Call once, before spawn().
void raise_file_limit();

enum class Ending : std::uint8_t {
  exited,
  signalled,
  timed_out,  ///< run_to_end() has killed it at its time limit
  dismissed,  ///< run_to_end() has killed it because the caller had read enough
};

struct ProcessEnd {
  Ending how = Ending::exited;
  int number = 0;  ///< the exit code or the signal

  [[nodiscard]] bool succeeded() const { return how == Ending::exited && number == 0; }
  friend bool operator==(const ProcessEnd&, const ProcessEnd&) = default;
};

/// Follows the name of the program: "was killed by signal 7 (SIGBUS)".
[[nodiscard]] std::string ending_text(const ProcessEnd& end);

/// Collects a child that has ended. Nothing if it has not, or is not a child of this process.
std::optional<ProcessEnd> reap(const UniqueFd& pidfd);

/// Process `pid` if it started at `start_time` (start_time_of()). Error: not_found.
[[nodiscard]] Result<UniqueFd> open_process(pid_t pid, std::uint64_t start_time);

/// No process has that id, or it only waits to be reaped. Needs neither /proc nor the right to signal it.
[[nodiscard]] bool has_ended(pid_t pid);

/// Error: not_found if the process has gone.
Result<void> send_signal(const UniqueFd& pidfd, int signal);

/// Field 22 of /proc/PID/stat, clock ticks since boot. Error: not_found, malformed.
[[nodiscard]] Result<std::uint64_t> start_time_of(pid_t pid);

/// An unnamed file in memory with this content, positioned at its beginning; for a child's stdin. Error: backend.
[[nodiscard]] Result<UniqueFd> memory_file(std::string_view content);

}  // namespace duet
