// SPDX-License-Identifier: Apache-2.0
// Feeding all checkers.
#include "tests/checker/suite.hpp"

namespace duet::checker {

Checkers make_checkers(const ClusterModel& model) {
  Checkers all;
  add_activity_checkers(all, model);
  add_stateless_checker(all, model);
  add_commit_checkers(all, model);
  add_fencing_checkers(all, model);
  add_winner_checker(all, model);
  add_loop_checkers(all);
  add_operation_checkers(all, model);
  add_bounded_checker(all);
  add_order_checker(all, model);
  add_rest_checker(all, model);
  add_timely_checker(all);
  add_policy_checkers(all, model);
  add_ledger_checkers(all, model);
  add_standing_checker(all, model);
  add_promise_checker(all, model);
  add_refusal_checkers(all);
  add_liveness_checkers(all, model);
  add_key_checker(all);
  add_cause_checker(all);
  add_account_checker(all, model);
  return all;
}

Suite::Suite() : checkers_{make_checkers(model_)} {
  for (const auto& checker : checkers_) {
    of_events_.push_back(checker.get());
    if (checker->wants_digests()) of_digests_.push_back(checker.get());
  }
}

void Suite::on(Duration now, const TraceEvent& event) {
  model_.on(now, event);
  for (Checker* checker : event.kind == TraceKind::digest ? of_digests_ : of_events_) {
    if (event.kind == TraceKind::account && !checker->wants_accounts()) continue;
    checker->on(now, event);
    if (!first_ && !checker->violations().empty()) first_ = checker->violations().front();
  }
}

std::map<std::string, const Checker*> Suite::by_name() const {
  std::map<std::string, const Checker*> named;
  for (const auto& checker : checkers_) {
    // Of two checkers of one invariant a busy one must not hide that the other one is idle.
    std::string name = checker->id();
    while (named.contains(name)) name += '\'';
    named[name] = checker.get();
  }
  return named;
}

std::map<std::string, std::uint64_t> Suite::evaluations() const {
  std::map<std::string, std::uint64_t> counts;
  for (const auto& [name, checker] : by_name()) counts[name] = checker->evaluations();
  return counts;
}

}  // namespace duet::checker
