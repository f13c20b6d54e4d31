// SPDX-License-Identifier: Apache-2.0
// OwnReadiness: tells duet-execd what to examine, and adds to its report the files that differ from the peer's.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "core/message/planned_job.hpp"
#include "core/model/readiness.hpp"
#include "core/node/services/component.hpp"

namespace duet::node {

class OwnReadiness : public Component {
 public:
  explicit OwnReadiness(Services& services) : Component{services} {}

  /// Requests a new examination, for a command that needs a report newer than its own request.
  void renew();
  void reported(const std::optional<Readiness>& readiness);
  void jobs_reported(const JobList& jobs);
  void poll();
  /// Absent if this node's duet-execd examines nothing.
  [[nodiscard]] std::optional<Readiness> report() const;

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_executor_lost() override { is_examined_ = false; }

 private:
  void compare_files();

  bool is_examined_ = false;  ///< the connected duet-execd can examine readiness
  std::uint32_t round_ = 1;
  std::optional<ExamineReadiness> asked_;
  std::optional<Instant> ask_at_;
  std::optional<Readiness> of_executor_;
  std::optional<Instant> rollout_broke_;
  std::map<std::pair<ObjectId, std::string>, Instant> differs_since_;  ///< by resource and name of the file
};

}  // namespace duet::node
