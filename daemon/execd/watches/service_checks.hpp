// SPDX-License-Identifier: Apache-2.0
// ServiceChecks: a Checker for each watched resource that has a check, except while an operation changes the resource;
// and the signals that let a hung service stop.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "daemon/execd/watches/checker.hpp"

namespace duet::execd {

class ServiceChecks {
 public:
  struct Hooks {
    std::function<void(const ResourceHint&)> hint;
    std::function<void(const Fitness&)> fitness;              ///< the verdicts, and the checks that cannot run
    std::function<void(const RunAgent&, int signal)> signal;  ///< signals all processes of the service
  };
  ServiceChecks(Loop& loop, std::string program, Hooks hooks);

  /// Empty settings end the check, and unchanged settings have no effect. `unanswered_starts` lengthens the start
  /// period of a check that begins now.
  void set(const ObjectId& resource, const Attributes& settings, std::uint32_t unanswered_starts = 0);
  void clear();
  /// A service is not checked while it is restarted outside the cluster, and gets a new start period afterwards.
  void set_interrupted(const ObjectId& resource, bool interrupted);
  void operation_began(const RunAgent& order);
  void operation_ended(const RunAgent& order, const OpOutcome& outcome);
  /// Why this operation must fail even if its agent reports success; empty if there is no reason.
  [[nodiscard]] Sentence objection(const RunAgent& order) const;

 private:
  void begin_checker(const ObjectId& resource, std::uint32_t unanswered_starts = 0);
  void take_verdict(const ObjectId& resource);
  void report_warnings();
  void help_to_stop(const RunAgent& order);

  Loop& loop_;
  std::string program_;
  Hooks hooks_;
  std::map<ObjectId, Attributes> wanted_;
  std::set<ObjectId> changing_;
  std::set<ObjectId> interrupted_;
  std::set<ObjectId> failed_;  ///< outlasts the watch, which ends before the stop begins
  std::map<ObjectId, Timer> kills_;
  Fitness reported_;
  Reaper reaper_{loop_};
  std::map<ObjectId, Checker> checkers_;  ///< declared last: a Checker's destructor uses the members above
};

}  // namespace duet::execd
