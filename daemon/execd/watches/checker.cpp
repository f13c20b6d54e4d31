// SPDX-License-Identifier: Apache-2.0
// See checker.hpp.
#include "daemon/execd/watches/checker.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstring>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/state/readiness.hpp"
#include "platform/clock/clock.hpp"
#include "platform/listed/script.hpp"

namespace duet::execd {

namespace {

constexpr Duration checker_pause = 1s;
constexpr Duration checker_slack = 3s;  ///< for loading libcurl on a busy machine
constexpr Duration reap_pause = 100ms;

Result<std::vector<std::string>> test_command(const std::string& program, const std::string& name) {
  const auto list = read_readiness_list(readiness_list_path);
  if (!list && list.error().code != Errc::not_found) return std::unexpected{list.error()};
  if (!list || !list->tests.contains(name))
    return fail(Errc::not_found, formatted("{} has no line 'test {} PROGRAM'", readiness_list_path, name));
  std::vector<std::string> command{program, "--"};
  command.append_range(list->tests.at(name));
  return command;
}

Result<std::vector<std::string>> track_command(const std::string& program, const std::string& name) {
  const auto script = DUET_TRY(listed_script(read_readiness_list(readiness_list_path), "track:" + name));
  std::vector<std::string> command{program, "--user=" + (script.user.empty() ? "root" : script.user), "--"};
  command.append_range(script.command);
  return command;
}

}  // namespace

CheckJob check_job(const std::string& program, const Attributes& settings) {
  CheckJob job{parse_check(settings), check_environment(settings), [program] { return std::vector{program}; }};
  if (job.check && job.check->is_script()) job.command = std::bind_front(test_command, program, job.check->script);
  return job;
}

CheckJob tracker_job(const std::string& program, const Attributes& test) {
  for (const std::string kind : {"process", "interface"}) {
    if (!test.contains(kind)) continue;
    const std::string interval = test.contains("check-interval") ? test.at("check-interval") : "1s";
    ServiceCheck check;
    check.script = test.at(kind);
    check.failures = 1;
    check.interval = check.timeout = parse_duration(interval).value_or(1s);
    return {check, {}, [command = std::vector{program, "--" + kind, test.at(kind), interval}] { return command; }};
  }
  CheckJob job = check_job(program, check_settings(test));
  if (job.check && job.check->is_script()) job.command = std::bind_front(track_command, program, job.check->script);
  return job;
}

void Reaper::add(UniqueFd process) {
  killed_.push_back(std::move(process));
  collect();
}

void Reaper::collect() {
  std::erase_if(killed_, [](const UniqueFd& process) { return reap(process).has_value(); });
  if (!killed_.empty()) timer_.arm_in(reap_pause);
}

void CheckTally::take(const CheckReport& report) {
  if (report.verdict != CheckVerdict::impossible) {
    obstacle_.clear();
  } else if (obstacle_.empty()) {
    obstacle_ = report.is_stray ? quotation(report.why) : vouched(report.why);
  }
  has_passed_ = has_passed_ || report.verdict == CheckVerdict::passed;
  if (report.verdict != CheckVerdict::failed && report.verdict != CheckVerdict::refused) {
    in_a_row_ = unanswered_ = 0;
    failure_.clear();
    not_ready_.clear();
    return;
  }
  if (unanswered_ < limit_) ++unanswered_;
  if (!has_passed_ && not_ready_.empty()) not_ready_ = worded("{}: {}", subject_, vouched(report.why));
  if ((has_passed_ || report.began >= counts_from_) && failure_.empty() && ++in_a_row_ >= limit_) {
    failure_ = worded("check of {} failed{}: {}", subject_, limit_ > 1 ? worded(" {} times", limit_) : Sentence{},
                      vouched(report.why));
  }
}

Checker::Checker(Loop& loop, CheckJob job, Hooks hooks)
    : loop_{loop},
      hooks_{std::move(hooks)},
      job_{std::move(job)},
      tally_{job_.check.value_or(ServiceCheck{}), boot_now()},
      begin_{loop, [this] { begin_process(); }},
      silence_{loop, [this] { notice_silence(); }} {
  begin_.arm_in(Duration{0});
}

void Checker::begin_process() {
  if (!job_.check) return take({CheckVerdict::impossible, {}, {}, invalid_check_words});
  auto command = job_.command();
  if (!command) return retry_later(command.error().what);
  command_ = std::move(*command);
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC | O_NONBLOCK) != 0) return retry_later(std::strerror(errno));
  output_ = UniqueFd{ends[0]};
  const UniqueFd input{ends[1]};
  auto child = spawn({command_.front(), command_, job_.environment, {{1, input.get()}, {2, input.get()}}});
  if (!child) return retry_later(child.error().what);
  process_ = std::move(child->pidfd);
  auto watch = loop_.watch(output_.get(), POLLIN, [this](short) { read_reports(); });
  if (!watch) return retry_later(watch.error().what);
  readable_ = std::move(*watch);
  expect_report();
}

void Checker::end_process() {
  silence_.cancel();
  readable_.reset();
  output_.reset();
  unread_.clear();
  if (!process_) return;
  static_cast<void>(send_signal(process_, SIGKILL));
  hooks_.killed(std::exchange(process_, {}));
}

void Checker::read_reports() {
  std::array<char, 4096> buffer{};
  const ssize_t size = read(output_.get(), buffer.data(), buffer.size());
  if (size < 0 && (errno == EAGAIN || errno == EINTR)) return;
  if (size <= 0) return retry_later("duet-service-check has exited");
  unread_.append(buffer.data(), static_cast<std::size_t>(size));
  while (const auto report = take_check_report(unread_)) {
    expect_report();
    take(*report);
  }
  if (job_.command() == command_) return;
  end_process();  // the list has changed
  begin_.arm_in(Duration{0});
}

void Checker::take(const CheckReport& report) {
  const CheckTally before = tally_;
  tally_.take(report);
  hooks_.reported(report);
  // Report the warning before the verdict, so that duetd knows whether the check ever passed when the monitor fails.
  if (tally_.obstacle() != before.obstacle() || tally_.not_ready() != before.not_ready() ||
      tally_.has_passed() != before.has_passed() || tally_.is_mute() != before.is_mute() ||
      tally_.failure() != before.failure())
    hooks_.warning_changed();
  if (tally_.failure() != before.failure()) hooks_.verdict_changed();
}

void Checker::expect_report() {
  overdue_ = false;
  silence_.arm_in(job_.check->interval + job_.check->timeout);
}

/// The timeout has two stages, because the whole machine may have been paused during the first.
void Checker::notice_silence() {
  if (std::exchange(overdue_, true)) return retry_later("duet-service-check reports nothing");
  silence_.arm_in(checker_slack);
}

void Checker::retry_later(const std::string& why) {
  end_process();
  begin_.arm_in(checker_pause);
  take({CheckVerdict::impossible, {}, {}, why});
}

}  // namespace duet::execd
