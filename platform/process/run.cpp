// SPDX-License-Identifier: Apache-2.0
// See run.hpp.
#include "platform/process/run.hpp"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "platform/clock/clock.hpp"

namespace duet {

namespace {

constexpr int killed_within_ms = 1000;

/// Reads until the program has ended. Returns the reason if it has to be killed instead.
std::optional<Ending> follow_output(const ProgramRun& run, const Child& child, int pipe, std::string& output) {
  const Instant deadline = boot_now() + run.limit;
  std::array<pollfd, 2> watched{{{pipe, POLLIN, 0}, {child.pidfd.get(), POLLIN, 0}}};
  std::array<char, 16384> part{};
  // At its end, all that the program wrote is in the pipe. A daemon that it leaves behind may write on for ever.
  for (ssize_t after_end = 0; after_end < fcntl(pipe, F_GETPIPE_SZ);) {
    const Duration left = std::min<Duration>(deadline - boot_now(), 1h);
    if (left <= 0s) return Ending::timed_out;
    const bool had_ended = watched[1].revents != 0;
    if (poll(watched.data(), watched.size(), static_cast<int>(left / 1ms) + 1) <= 0) continue;
    const ssize_t size = watched[0].revents != 0 ? read(pipe, part.data(), part.size()) : 0;
    if (size <= 0) {
      if (had_ended) break;
      if (watched[0].revents != 0) watched[0].fd = -1;
      continue;
    }
    if (had_ended) after_end += size;
    output.append(part.data(), std::min(static_cast<std::size_t>(size), run.output_max - output.size()));
    if (run.has_enough && run.has_enough(output)) return Ending::dismissed;
  }
  return std::nullopt;
}

}  // namespace

Result<FinishedRun> run_to_end(const ProgramRun& run) {
  const auto input = DUET_TRY(memory_file(run.input));
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return fail(Errc::backend, std::string{"pipe: "} + std::strerror(errno));
  const UniqueFd reading{ends[0]};
  UniqueFd writing{ends[1]};
  SpawnRequest request{
      run.program.empty() ? run.command.front() : run.program,       run.command,           run.environment,
      {{STDIN_FILENO, input.get()}, {STDOUT_FILENO, writing.get()}}, !run.children_survive, run.account};
  if (run.errors != StandardError::discarded)
    request.descriptors.emplace_back(STDERR_FILENO,
                                     run.errors == StandardError::inherited ? STDERR_FILENO : writing.get());
  auto child = DUET_TRY(spawn(request));
  writing.reset();
  FinishedRun finished;
  const auto cut_short = follow_output(run, child, reading.get(), finished.output);
  if (!run.children_survive) kill(-child.pid, SIGKILL);  // before the reaping, while the id is still its own
  if (cut_short) static_cast<void>(send_signal(child.pidfd, SIGKILL));
  pollfd ended{child.pidfd.get(), POLLIN, 0};
  poll(&ended, 1, killed_within_ms);
  const auto end = reap(child.pidfd);
  if (!end) finished.undead = std::move(child.pidfd);
  finished.end = end && !cut_short ? *end : ProcessEnd{cut_short.value_or(Ending::timed_out)};
  return finished;
}

}  // namespace duet
