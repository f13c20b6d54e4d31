// SPDX-License-Identifier: Apache-2.0
// OwnReadiness: tells duet-execd what to examine, and adds to its report the files that differ from the peer's.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "core/message/planned_job.hpp"
#include "core/model/state/readiness.hpp"
#include "core/node/services/component.hpp"

namespace duet::node {

class OwnReadiness : public Component {
 public:
  explicit OwnReadiness(Services& services) : Component{services} {}

  /// Requests a new examination, for a command that needs a report newer than its own request.
  void renew();
  void reported(const std::optional<Readiness>& readiness);
  void jobs_reported(const JobList& jobs);
  void rehearsed(std::vector<ServiceNote> faults) { of_rehearsal_ = std::move(faults); }
  void poll();
  /// Absent until duet-execd has first been connected.
  [[nodiscard]] std::optional<Readiness> report() const;

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_executor_lost() override { has_executor_ = false; }

 private:
  [[nodiscard]] std::optional<Readiness> files_of_peer() const;
  void compare_files();

  bool has_executor_ = false;
  std::uint32_t round_ = 1;
  std::optional<ExamineReadiness> asked_;
  std::optional<Instant> ask_at_;
  std::optional<Readiness> of_executor_;
  std::vector<ServiceNote> of_rehearsal_;  ///< see TakeoverRehearsal
  std::optional<Instant> rollout_broke_;
  std::map<std::pair<ObjectId, std::string>, Instant> differs_since_;  ///< by resource and name of the file
};

}  // namespace duet::node
