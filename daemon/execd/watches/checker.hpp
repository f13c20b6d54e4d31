// SPDX-License-Identifier: Apache-2.0
// Checker: keeps one duet-service-check running, and concludes from its reports whether the service has failed.
#pragma once

#include <functional>
#include <string>

#include "core/model/options/service_check.hpp"
#include "core/model/reports/public_text.hpp"
#include "platform/loop/loop.hpp"
#include "platform/process/child.hpp"

namespace duet::execd {

/// How duet-service-check is run.
struct CheckJob {
  Result<ServiceCheck> check;
  std::vector<std::string> environment;
  /// Looks a script's name up in the node's list. Errors: as read_readiness_list(); not_found if it lacks the name.
  std::function<Result<std::vector<std::string>>()> command;
};
/// For the check of a resource, and for a Tracker::test.
[[nodiscard]] CheckJob check_job(const std::string& program, const Attributes& settings);
[[nodiscard]] CheckJob tracker_job(const std::string& program, const Attributes& test);

/// Collects killed checkers.
class Reaper {
 public:
  explicit Reaper(Loop& loop) : timer_{loop, [this] { collect(); }} {}
  void add(UniqueFd process);

 private:
  void collect();

  std::vector<UniqueFd> killed_;
  Timer timer_;
};

/// Derives the state of a service from the reports of its check. Pure.
class CheckTally {
 public:
  CheckTally(const ServiceCheck& check, Instant now)
      : subject_{(check.is_script() ? vouched(check.script) : Sentence{check.url, public_url(check.url)}).escaped(120)},
        limit_{check.failures},
        counts_from_{now + check.start_period} {}

  void take(const CheckReport& report);
  /// Whether any attempt has passed, even if later ones have failed.
  [[nodiscard]] bool has_passed() const { return has_passed_; }
  /// Whether check-failures attempts in a row have failed. Unlike failure(), this counts those of the start period.
  [[nodiscard]] bool is_mute() const { return unanswered_ > 0 && unanswered_ == limit_; }
  /// Why the service counts as failed; empty if it does not.
  [[nodiscard]] const Sentence& failure() const { return failure_; }
  /// Why the check cannot run; empty if it can.
  [[nodiscard]] const Sentence& obstacle() const { return obstacle_; }
  /// Why the attempts fail; empty once one has passed.
  [[nodiscard]] const Sentence& not_ready() const { return not_ready_; }

 private:
  Sentence subject_;
  unsigned limit_;
  Instant counts_from_;
  unsigned in_a_row_ = 0;
  unsigned unanswered_ = 0;
  bool has_passed_ = false;
  Sentence failure_;
  Sentence obstacle_;
  Sentence not_ready_;
};

class Checker {
 public:
  struct Hooks {
    std::function<void()> verdict_changed = [] {};
    std::function<void()> warning_changed = [] {};
    std::function<void(UniqueFd pidfd)> killed;  ///< the process is still to be reaped
    std::function<void(const CheckReport&)> reported = [](const CheckReport&) {};
  };
  /// The check is started later, from the loop. The hooks must not destroy the object.
  Checker(Loop& loop, CheckJob job, Hooks hooks);
  Checker(const Checker&) = delete;
  Checker& operator=(const Checker&) = delete;
  ~Checker() { end_process(); }

  [[nodiscard]] const CheckTally& tally() const { return tally_; }

 private:
  void begin_process();
  void end_process();
  void read_reports();
  void take(const CheckReport& report);
  void expect_report();
  void notice_silence();
  void retry_later(const std::string& why);

  Loop& loop_;
  Hooks hooks_;
  CheckJob job_;
  std::vector<std::string> command_;  ///< of the running process
  CheckTally tally_;
  UniqueFd process_;
  UniqueFd output_;
  FdWatch readable_;
  std::string unread_;
  bool overdue_ = false;
  Timer begin_;
  Timer silence_;
};

}  // namespace duet::execd
