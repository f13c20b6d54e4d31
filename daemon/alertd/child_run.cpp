// SPDX-License-Identifier: Apache-2.0
// See child_run.hpp. What a program leaves behind when it exits keeps running: sendmail delivers in the background.
#include "daemon/alertd/child_run.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::alertd {

namespace {

constexpr std::size_t output_kept = 2048;
constexpr int reads_per_turn = 16;  // enough to drain a full pipe; endless output cannot starve the loop
constexpr int kill_wait_ms = 200;   // a process in an uninterruptible sleep must not hold up the others

std::string last_line_of(const std::string& output) {
  const std::string text{trimmed_back(output)};
  return text.substr(text.rfind('\n') + 1);
}

}  // namespace

ChildRun::ChildRun(Loop& loop, const Call& call, std::function<void(const ChildEnd&)> ended)
    : ended_{std::move(ended)}, finish_{loop, [this] { finish(); }} {
  const auto started = start(loop, call);
  end_.what = started ? "timed out after " + format_duration(call.timeout) : started.error().what;
  finish_.arm_in(started ? call.timeout : Duration{0});
}

ChildRun::~ChildRun() {
  if (child_.pid == 0) return;
  kill(-child_.pid, SIGKILL);  // the child is not reaped yet, so its pid cannot have been reused
  pollfd gone{child_.pidfd.get(), POLLIN, 0};
  poll(&gone, 1, kill_wait_ms);
  static_cast<void>(reap(child_.pidfd));
}

Result<void> ChildRun::start(Loop& loop, const Call& call) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return fail(Errc::backend, std::string{"pipe: "} + std::strerror(errno));
  pipe_ = UniqueFd{ends[0]};
  const UniqueFd sink{ends[1]};
  fcntl(pipe_.get(), F_SETFL, O_NONBLOCK);
  const auto input = DUET_TRY(memory_file(call.input));
  SpawnRequest request{call.program, {call.program}, {}, {{0, input.get()}, {1, sink.get()}, {2, sink.get()}}, true};
  for (const auto& [name, value] : call.environment) request.environment.push_back(formatted("{}={}", name, value));
  child_ = DUET_TRY(spawn(request));
  exit_watch_ = DUET_TRY(loop.watch(child_.pidfd.get(), POLLIN, [this](short) { exited(); }));
  pipe_watch_ = DUET_TRY(loop.watch(pipe_.get(), POLLIN, [this](short) { read_output(); }));
  return {};
}

void ChildRun::read_output() {
  std::array<char, 4096> bytes{};
  for (int turn = 0; turn < reads_per_turn && pipe_watch_; ++turn) {
    const ssize_t got = read(pipe_.get(), bytes.data(), bytes.size());
    if (got == 0) pipe_watch_.reset();
    if (got <= 0) return;
    output_.append(bytes.data(), static_cast<std::size_t>(got));
    if (output_.size() > output_kept) output_.erase(0, output_.size() - output_kept);
  }
}

void ChildRun::exited() {
  siginfo_t info{};
  if (waitid(P_PID, static_cast<id_t>(child_.pid), &info, WEXITED | WNOHANG) != 0 || info.si_pid == 0) return;
  child_.pid = 0;
  exit_watch_.reset();
  if (info.si_code == CLD_EXITED) end_.exit_code = info.si_status;
  end_.what = formatted("{} {}", info.si_code == CLD_EXITED ? "exit status" : "killed by signal", info.si_status);
  finish_.arm_in(Duration{0});
}

void ChildRun::finish() {
  read_output();
  exit_watch_.reset();
  pipe_watch_.reset();
  if (child_.pid != 0) kill(-child_.pid, SIGKILL);
  end_.output = last_line_of(output_);
  const ChildEnd end = end_;
  std::exchange(ended_, {})(end);
}

}  // namespace duet::alertd
