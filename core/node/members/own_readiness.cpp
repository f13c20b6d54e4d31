// SPDX-License-Identifier: Apache-2.0
// See own_readiness.hpp.
#include "core/node/members/own_readiness.hpp"

#include <algorithm>

#include "core/model/state/reference_node.hpp"

namespace duet::node {

namespace {

/// The delay from a change to the examination, so that it does not compete with a failover and covers many changes.
constexpr Duration examination_delay = 1s;
/// Time for an administrator, or a tool, to copy a file to the second node.
constexpr Duration file_grace = 2min;

}  // namespace

void OwnReadiness::renew() {
  ++round_;
  ask_at_ = now();
}

void OwnReadiness::reported(const std::optional<Readiness>& readiness) {
  if (readiness) of_executor_ = readiness;
}

void OwnReadiness::jobs_reported(const JobList& jobs) {
  for (const PlannedJob& job : jobs.jobs) {
    if (job.kind != PlannedJob::Kind::rollout) continue;
    const bool broke = !job.is_running() && job.state != PlannedJob::State::succeeded;
    rollout_broke_ = broke ? std::optional{now()} : std::nullopt;
  }
}

/// The last report stays until the new duet-execd has made one.
void OwnReadiness::on_executor_connected(const ExecWelcome& /*welcome*/) {
  has_executor_ = true;
  asked_.reset();
  ask_at_ = now();
  if (!of_executor_) of_executor_.emplace();
}

void OwnReadiness::poll() {
  if (!has_executor_) return;
  compare_files();
  if (plan_status_.is_new() && !ask_at_) ask_at_ = now() + examination_delay;
  if (!ask_at_) return;
  if (now() < *ask_at_) return step_.wake_at(*ask_at_);
  ask_at_.reset();
  // Before the probes of its join, a node does not know what it runs.
  if (state_.node(self()).membership != Membership::joined) return;
  ExamineReadiness wanted{round_, readiness_subjects(config_.effective(), state_, self()), files_of_peer()};
  if (wanted == asked_) return;
  step_.execute(wanted);
  asked_ = std::move(wanted);
}

std::optional<Readiness> OwnReadiness::files_of_peer() const {
  const auto other = config_.peer();
  if (!other || state_.node(*other).membership != Membership::joined) return std::nullopt;
  const std::optional<Readiness>& report = state_.node(*other).fitness.readiness;
  if (!report || report->round == 0) return std::nullopt;
  if (report->files.empty() && report->rolled_out.empty() && of_executor_->rolled_out.empty()) return std::nullopt;
  return Readiness{.files = report->files, .rolled_out = report->rolled_out};
}

void OwnReadiness::compare_files() {
  const auto other = config_.peer();
  std::map<std::pair<ObjectId, std::string>, Instant> since;
  if (other && state_.node(*other).fitness.readiness) {
    for (const FileDigest& file : differing_files(*of_executor_, *state_.node(*other).fitness.readiness)) {
      if (file.name.empty()) continue;
      const auto known = differs_since_.find({file.resource, file.name});
      since.emplace(std::pair{file.resource, file.name}, known == differs_since_.end() ? now() : known->second);
    }
  }
  differs_since_ = std::move(since);
}

/// The node whose file is the reference reports no fault. judge_fault() decides whom a report blames.
/// After a broken roll-out nobody is about to copy the file, and only one of the nodes may know of that end.
std::optional<Readiness> OwnReadiness::report() const {
  std::optional<Readiness> report = of_executor_;
  const bool follows_rollout = rollout_broke_ && now() - *rollout_broke_ < file_grace;
  for (const auto& [file, since] : differs_since_) {
    if (!report || report->faults.size() >= Readiness::faults_max) continue;
    const bool is_reference = reference_node(config_.effective(), state_, file.first) == self();
    if (!follows_rollout && (is_reference || now() - since < file_grace)) continue;
    const std::string text = file_difference_text(file.second, name_of(*config_.peer()));
    report->faults.push_back({.resource = file.first, .text = vouched(text), .is_doubt = true});
  }
  for (const ServiceNote& fault : report ? of_rehearsal_ : std::vector<ServiceNote>{}) {
    // duet-execd knows more about a missing interface or carrier.
    const auto known = std::ranges::find(report->faults, fault.resource, &ServiceNote::resource);
    if (known != report->faults.end()) {
      known->bars_takeover = true;
    } else if (report->faults.size() < Readiness::faults_max) {
      report->faults.push_back(fault);
    }
  }
  return report;
}

}  // namespace duet::node
