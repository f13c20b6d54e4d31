// SPDX-License-Identifier: Apache-2.0
// duet-unit-hook: what the units of duetd need from systemd and cannot declare. They run it as root.
#include <poll.h>
#include <sys/syscall.h>
#include <sysexits.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <functional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "core/base/text.hpp"
#include "core/base/time.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/units/direct_manager.hpp"

namespace duet {

namespace {

constexpr const char* main_unit = "duetd.service";
constexpr const char* leave_unit = "duetd-leave.service";
constexpr const char* executor_unit = "duet-execd.service";
constexpr const char* executor_socket = "duet-execd.socket";
constexpr Duration executor_poll = 500ms;

/// Returns a pidfd of duetd, which is empty if duetd has ended. systemd sets MAINPID only while duetd runs.
UniqueFd signal_duetd(int signal) {
  const char* const text = std::getenv("MAINPID");
  const auto pid = parse_number<unsigned>(text == nullptr ? "" : text);
  UniqueFd process{pid ? static_cast<int>(syscall(SYS_pidfd_open, *pid, 0)) : -1};
  if (!process) return process;
  for (const int number : {signal, SIGCONT}) syscall(SYS_pidfd_send_signal, process.get(), number, nullptr, 0);
  return process;
}

bool ends_within(const UniqueFd& process, Duration limit) {
  pollfd end{process.get(), POLLIN, 0};
  return !process || poll(&end, 1, static_cast<int>(limit / 1ms)) > 0;
}

/// duetd needs duet-execd to stop its resources. But systemd holds back every start of that unit until `unit` has
/// stopped, and refuses it during a shutdown, unless the start ignores dependencies. `has_left` waits for a moment.
void keep_executor(const char* unit, const std::function<bool()>& has_left) {
  bool has_started = false;
  bool stop_again = false;
  while (!has_left()) {
    const units::DirectManager systemd;
    const std::string state = systemd.sub_state(executor_unit);
    if (!state.starts_with("dead") && !state.starts_with("failed") && !state.starts_with("auto-restart")) continue;
    const std::string socket_job = systemd.job_type(executor_socket);
    const bool listens = systemd.active_state(executor_socket) == "active";
    stop_again = stop_again || socket_job == "stop" || (!listens && socket_job.empty());
    systemd.queue("StartUnit", listens ? executor_unit : executor_socket, "ignore-dependencies");
    has_started = true;
  }
  if (!has_started) return;
  const units::DirectManager systemd;
  if (stop_again && systemd.job_type(unit) == "stop") {
    systemd.queue("StopUnit", executor_socket, "replace");  // the loop has undone a requested stop
  } else if (stop_again || systemd.job_type(executor_socket) == "restart") {
    // systemd refuses to start a socket whose service runs, so duet-execd goes down and up with it.
    systemd.queue("RestartUnit", executor_unit, "replace");
  }
}

void stop_duetd() {
  const UniqueFd process = signal_duetd(SIGTERM);
  keep_executor(main_unit, [&process] { return ends_within(process, executor_poll); });
}

/// The duetd that leaves is the unit's next command, with the unit's sandbox. So a child stays beside it, until systemd
/// ends what is left in the unit.
void accompany_leave() {
  sigset_t end{};
  sigemptyset(&end);
  sigaddset(&end, SIGTERM);
  pthread_sigmask(SIG_BLOCK, &end, nullptr);
  if (fork() != 0) return;
  const timespec pause{0, executor_poll / 1ns};
  keep_executor(leave_unit, [&] { return sigtimedwait(&end, nullptr, &pause) == SIGTERM; });
}

/// The restart merges with the reload job, so `systemctl reload` returns when the new duetd runs. A stop that followed
/// earlier would find no duetd, and the node would be fenced.
void reload_duetd() {
  // A duetd that takes longer has postponed the reload, and Restart= replaces it later.
  if (!ends_within(signal_duetd(SIGHUP), 6s)) return;
  static_cast<void>(std::signal(SIGTERM, SIG_IGN));  // the restart ends what is left in the unit
  units::DirectManager{}.queue("RestartUnit", main_unit, "fail");
}

/// Removes the socket file once duetd has ended. Until then duetd serves the socket, and agents need it to stop.
void stop_socket(const char* path) {
  const std::string state = units::DirectManager{}.active_state(main_unit);
  if (state == "active") {
    // The same command may restart duetd next. Its job must be queued by then, or systemd refuses to start the socket.
    const auto give_up = std::chrono::steady_clock::now() + 2s;  // the socket may be stopped on its own
    while (units::DirectManager{}.job_type(main_unit).empty() && std::chrono::steady_clock::now() < give_up)
      std::this_thread::sleep_for(20ms);
  } else if (state == "inactive" || state == "failed") {
    unlink(path);
  }
}

}  // namespace

}  // namespace duet

int main(int argc, char** argv) {
  const std::vector<std::string_view> words{argv + 1, argv + argc};
  if (words.size() == 1 && words[0] == "stop") {
    duet::stop_duetd();
  } else if (words.size() == 1 && words[0] == "leave") {
    duet::accompany_leave();
  } else if (words.size() == 1 && words[0] == "reload") {
    duet::reload_duetd();
  } else if (words.size() == 2 && words[0] == "stop-socket") {
    duet::stop_socket(argv[2]);
  } else {
    static_cast<void>(
        std::fputs("Usage: duet-unit-hook stop | leave | reload | stop-socket PATH\n"
                   "Run by the units of duetd. Use systemctl stop duetd or systemctl reload duetd instead.\n",
                   stderr));
    return EX_USAGE;
  }
  return 0;
}
