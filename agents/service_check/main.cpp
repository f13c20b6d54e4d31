// SPDX-License-Identifier: Apache-2.0
// duet-service-check: probes one service repeatedly, and prints a line for each attempt until its output is closed.
#include <grp.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sysexits.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <list>
#include <span>

#include "agents/service_check/attempt.hpp"
#include "agents/service_check/presence.hpp"
#include "agents/service_check/script.hpp"
#include "core/base/duration_text.hpp"
#include "platform/clock/clock.hpp"
#include "platform/listed/script.hpp"

namespace duet::service_check {

namespace {

bool print(const CheckReport& report) {
  const std::string line = check_report_line(report);
  return write(STDOUT_FILENO, line.data(), line.size()) == static_cast<ssize_t>(line.size());
}

int give_up(const std::string& why, int status) {
  print({CheckVerdict::impossible, boot_now(), boot_now(), why});
  return status;
}

bool drop_privileges() {
  if (geteuid() == 0) {
    const passwd* user = getpwnam("duet-check");
    if (user == nullptr) user = getpwnam("nobody");  // where no package has created the user
    if (user == nullptr || user->pw_uid == 0) return false;
    if (setgroups(0, nullptr) != 0 || setgid(user->pw_gid) != 0 || setuid(user->pw_uid) != 0) return false;
  }
  // Set the parent-death signal last, because changing the user clears it.
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0) == 0;
}

bool wait_for_news(CURLM* transfers, const std::list<Attempt>& attempts, Instant until) {
  std::vector<curl_waitfd> sockets;
  for (const Attempt& attempt : attempts) {
    until = std::min(until, attempt.deadline());
    const curl_socket_t socket = attempt.awaited_socket();
    if (socket != CURL_SOCKET_BAD) sockets.push_back({socket, CURL_WAIT_POLLIN, 0});
  }
  const auto limit = std::chrono::ceil<std::chrono::milliseconds>(std::max(until - boot_now(), Duration{0}));
  return curl_multi_poll(transfers, sockets.data(), static_cast<unsigned>(sockets.size()),
                         static_cast<int>(limit.count()), nullptr) == CURLM_OK;
}

int keep_asking(CURLM* transfers, const ServiceCheck& check, bool overlap) {
  std::list<Attempt> attempts;
  Instant next = boot_now();
  const auto may_begin = [&] { return overlap || attempts.empty(); };
  do {
    if (may_begin() && boot_now() >= next) {
      next = boot_now() + check.interval;
      if (overlap) print({CheckVerdict::begun, boot_now(), boot_now(), ""});
      attempts.emplace_back(transfers, check);
    }
    int count = 0;
    if (curl_multi_perform(transfers, &count) != CURLM_OK) break;
    while (const CURLMsg* message = curl_multi_info_read(transfers, &count)) {
      for (Attempt& attempt : attempts) attempt.take(*message);
    }
    for (auto attempt = attempts.begin(); attempt != attempts.end();) {
      const auto report = attempt->advance();
      if (report && !print(*report)) return 0;
      attempt = report ? attempts.erase(attempt) : std::next(attempt);
    }
  } while (wait_for_news(transfers, attempts, may_begin() ? next : attempts.front().deadline()));
  return give_up("libcurl has failed", EX_SOFTWARE);
}

/// Stays root, because /proc may hide the processes of others.
int look_at_machine(const std::vector<std::string>& arguments) {
  const auto interval = parse_duration(arguments[2]);
  if (!interval || *interval <= Duration{0}) return give_up("the interval is no time", EX_USAGE);
  if (prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0) != 0) return give_up("cannot follow the parent's end", EX_OSERR);
  (arguments[0] == "--process" ? keep_seeking_process : keep_watching_links)(arguments[1], *interval, print);
  return 0;
}

int run(const std::vector<std::string>& arguments) {
  if (arguments.size() == 3 && (arguments[0] == "--process" || arguments[0] == "--interface"))
    return look_at_machine(arguments);
  const auto separator = std::ranges::find(arguments, "--");
  ListedScript script{{separator == arguments.end() ? separator : separator + 1, arguments.end()}};
  Attributes settings;
  for (const CheckOption& option : check_options()) {  // see check_environment()
    const std::string name{option.name};
    if (const char* value = std::getenv(name.c_str())) settings[name] = value;
  }
  bool overlap = false;
  for (const std::string& argument : std::span{arguments.begin(), separator}) {
    const std::size_t equals = argument.find('=');
    if (argument == "--overlap") {
      overlap = true;
    } else if (argument.starts_with("--user=")) {
      script.user = argument.substr(equals + 1);
    } else if (equals != std::string::npos && check_option(argument.substr(0, equals)) != nullptr) {
      settings[argument.substr(0, equals)] = argument.substr(equals + 1);
    } else {
      return give_up("usage: duet-service-check [--overlap] check-url=URL [check-NAME=VALUE]...", EX_USAGE);
    }
  }
  const auto check = parse_check(settings);
  if (!check) return give_up(check.error().what + "; allowed: " + check.error().fix, EX_USAGE);
  if (check->is_script() == script.command.empty())
    return give_up("check-script=NAME and -- PROGRAM [ARGUMENT]... go together", EX_USAGE);
  if (check->is_script()) {
    if (!script.user.empty()) drop_daemon_habits();
    if (prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0) == 0) keep_running_script(*check, script, print);
    return give_up("no process could be made for the script", EX_OSERR);
  }
  if (!drop_privileges()) return give_up("cannot change to the user duet-check", EX_NOUSER);
  CURLM* const transfers = curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK ? curl_multi_init() : nullptr;
  if (transfers == nullptr) return give_up("libcurl cannot be initialized", EX_SOFTWARE);
  const int status = keep_asking(transfers, *check, overlap);
  curl_multi_cleanup(transfers);
  return status;
}

}  // namespace

}  // namespace duet::service_check

int main(int argc, char** argv) {
  return duet::service_check::run({argv + 1, argv + argc});
}
