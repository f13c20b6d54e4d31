// SPDX-License-Identifier: Apache-2.0
// See check_attempts.hpp.
#include "daemon/execd/watches/check_attempts.hpp"

#include "core/base/duration_text.hpp"
#include "core/model/config/scripts.hpp"
#include "daemon/execd/watches/checker.hpp"
#include "platform/clock/clock.hpp"
#include "platform/process/run.hpp"

namespace duet::execd {

Result<void> attempt_check(Attributes settings, Duration length, Duration limit) {
  settings["check-interval"] = "100ms";
  settings["check-start-period"] = "0s";
  const CheckJob job = (is_tracker_test(settings) ? tracker_job : check_job)(check_program, settings);
  if (!job.check) return fail(Errc::not_found, job.check.error().what);
  const auto command = job.command();
  if (!command) return fail(Errc::not_found, command.error().what);
  const Instant began = boot_now();
  CheckTally tally{*job.check, began};
  bool has_passed = false;
  const auto is_decided = [&](std::string& unread) {
    while (const auto report = take_check_report(unread)) {
      tally.take(*report);
      has_passed = report->verdict == CheckVerdict::passed && report->began - began >= length;
      if (has_passed || !tally.obstacle().empty() || !tally.failure().empty()) return true;
    }
    return false;
  };
  const auto ran =
      run_to_end({.command = *command, .environment = job.environment, .limit = limit, .has_enough = is_decided});
  if (!ran) return fail(Errc::not_found, ran.error().what);
  if (has_passed) return {};
  if (!tally.obstacle().empty()) return fail(Errc::not_found, tally.obstacle());
  if (!tally.failure().empty()) return fail(Errc::invalid_config, tally.failure());
  // With a long check-timeout, the limit ends before check-failures attempts have.
  if (!tally.not_ready().empty()) return fail(Errc::invalid_config, "check of " + tally.not_ready());
  return fail(Errc::timeout, "the check has not passed within " + format_duration(limit));
}

}  // namespace duet::execd
