// SPDX-License-Identifier: Apache-2.0
// See script.hpp.
#include "agents/service_check/script.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <thread>

#include "core/base/duration_text.hpp"
#include "platform/clock/clock.hpp"
#include "platform/process/agent_file.hpp"
#include "platform/process/run.hpp"

namespace duet::service_check {

namespace {

/// Empty if the run passes. The output is not quoted, because every reader of the status sees the reason.
std::string failure_of_script(const ServiceCheck& check, const FinishedRun& run) {
  if (run.end.how == Ending::timed_out) return "the script did not end within " + format_duration(check.timeout);
  if (!run.end.succeeded()) return "the script " + ending_text(run.end);
  return run.output.find(check.text) == std::string::npos ? "the script's output lacks the check-text" : "";
}

bool attempt_script(const ServiceCheck& check, const std::vector<std::string>& command,
                    const std::function<bool(const CheckReport&)>& print) {
  const Instant began = boot_now();
  const std::filesystem::path path = command.front();
  const auto program = open_agent(path.parent_path(), path.filename());
  if (!program) return print({CheckVerdict::impossible, began, boot_now(), program.error().what});
  const auto run =
      run_to_end({.program = program->path,
                  .command = command,
                  .environment = {"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C"},
                  .limit = check.timeout});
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

}  // namespace

void keep_running_script(const ServiceCheck& check, const std::vector<std::string>& command,
                         const std::function<bool(const CheckReport&)>& print) {
  for (int status = 0;;) {
    const Instant next = boot_now() + check.interval;
    // This process is killed when its check ends. The attempt outlives it, so that a hung script is still killed.
    const pid_t attempt = fork();
    if (attempt == 0) _exit(setsid() >= 0 && attempt_script(check, command, print) ? 0 : 1);
    if (attempt < 0 || waitpid(attempt, &status, 0) != attempt || status != 0) return;
    std::this_thread::sleep_for(next - boot_now());
  }
}

}  // namespace duet::service_check
