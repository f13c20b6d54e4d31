// SPDX-License-Identifier: Apache-2.0
// Call: one action for one resource. Each action takes a list of calls; a manager's ordinary call is a list of one.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>

#include "agents/ipaddr2/parameters.hpp"
#include "core/base/result.hpp"

namespace duet::ipaddr2 {

class Call {
 public:
  /// Gets the exit code and the text for standard error. No code: the call was skipped.
  using Report = std::function<void(std::optional<OcfExit>, const std::string&)>;
  /// `follows` is an earlier call of the same list, or null.
  Call(OcfEnvironment environment, const Call* follows, Report report)
      : environment_{std::move(environment)}, follows_{follows}, report_{std::move(report)} {}

  [[nodiscard]] const OcfEnvironment& environment() const { return environment_; }
  /// A line for people; managers log it.
  void note(const std::string& text);
  /// The address has been added or removed, so the call that follows may do the same.
  void pass_turn() { has_passed_turn_ = true; }
  [[nodiscard]] bool has_turn() const { return follows_ == nullptr || follows_->has_passed_turn_; }
  /// Ends the call if its turn will never come.
  void skip_after_failure();
  /// Only the first result counts.
  void finish(const OcfResult<void>& result);
  [[nodiscard]] bool is_finished() const { return is_finished_; }

 private:
  OcfEnvironment environment_;
  const Call* follows_;
  Report report_;
  std::string errors_;
  bool has_passed_turn_ = false;
  bool is_finished_ = false;
};

using Calls = std::span<Call>;

void finish_all(Calls calls, const OcfResult<void>& result);
[[nodiscard]] std::unexpected<OcfFailure> failed(const Error& error);
[[nodiscard]] OcfResult<void> require_root();
/// All calls of a list have the same namespace. Failure installed if there is no such namespace.
[[nodiscard]] OcfResult<void> enter_namespace(const Target& target);
void pause_for(Duration time);

}  // namespace duet::ipaddr2
