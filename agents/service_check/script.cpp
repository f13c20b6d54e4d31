// SPDX-License-Identifier: Apache-2.0
// See script.hpp.
#include "agents/service_check/script.hpp"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <thread>

#include "core/base/duration_text.hpp"
#include "platform/clock/clock.hpp"
#include "platform/listed/script.hpp"
#include "platform/process/run.hpp"

namespace duet::service_check {

namespace {

/// Empty if the run passes. The output is not quoted, because every reader of the status sees the reason.
std::string failure_of_script(const ServiceCheck& check, const FinishedRun& run) {
  if (run.end.how == Ending::timed_out) return "the script did not end within " + format_duration(check.timeout);
  if (!run.end.succeeded()) return "the script " + ending_text(run.end);
  return run.output.contains(check.text) ? "" : "the script's output lacks the check-text";
}

bool attempt_script(const ServiceCheck& check, const ListedScript& script,
                    const std::function<bool(const CheckReport&)>& print) {
  const Instant began = boot_now();
  const auto program = prepare_script(script);
  if (!program) return print({CheckVerdict::impossible, began, boot_now(), program.error().what});
  const auto run = run_to_end({.program = program->program,
                               .command = script.command,
                               .environment = program->environment,
                               .limit = check.timeout,
                               .children_survive = true,
                               .account = program->account});
  if (!run) return print({CheckVerdict::impossible, began, boot_now(), run.error().what});
  const std::string why = failure_of_script(check, *run);
  bool is_read = print({why.empty() ? CheckVerdict::passed : CheckVerdict::failed, began, boot_now(), why});
  // A script that cannot be killed, as on a hung file system, keeps failing, and no second one joins it.
  while (is_read && run->undead && !reap(run->undead)) {
    std::this_thread::sleep_for(check.interval);
    is_read = print({CheckVerdict::failed, boot_now(), boot_now(), why});
  }
  return is_read;
}

extern "C" void kill_attempt(int /*signal*/) {
  kill(0, SIGKILL);
}

/// Makes a process group that ends with `parent`. That process is killed before a resource is stopped, and a script
/// that outlived it might start the service again.
bool lead_attempt(pid_t parent) {
  struct sigaction action {};
  action.sa_handler = kill_attempt;
  return setsid() >= 0 && sigaction(SIGTERM, &action, nullptr) == 0 && prctl(PR_SET_PDEATHSIG, SIGTERM, 0, 0, 0) == 0 &&
         getppid() == parent;
}

}  // namespace

void keep_running_script(const ServiceCheck& check, const ListedScript& script,
                         const std::function<bool(const CheckReport&)>& print) {
  for (const pid_t parent = getpid();;) {
    const Instant next = boot_now() + check.interval;
    const pid_t attempt = fork();
    if (attempt < 0) return;
    if (attempt == 0) {
      if (!lead_attempt(parent)) _exit(1);
      if (!attempt_script(check, script, print)) kill(parent, SIGTERM);
      kill_attempt(0);
    }
    int status = 0;
    if (waitpid(attempt, &status, 0) != attempt || !WIFSIGNALED(status) || WTERMSIG(status) != SIGKILL) return;
    std::this_thread::sleep_for(next - boot_now());
  }
}

}  // namespace duet::service_check
