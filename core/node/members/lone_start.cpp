// SPDX-License-Identifier: Apache-2.0
// See lone_start.hpp. The decision itself is in core/fencing/decision.cpp.
#include "core/node/members/lone_start.hpp"

#include "core/base/mutant.hpp"

namespace duet::node {

void LoneStart::poll() {
  constexpr Duration request_interval = 5s;  // a busy corosync refuses requests
  const bool waits = view_.waits_for_all() && view_.knows_machines() && !step_.is_shutting_down();
  const auto inputs = waits ? facts_.membership_inputs() : std::nullopt;
  if (!inputs || !inputs->lone_start || view_.sees(inputs->target.id)) {
    next_request_.reset();
    return set_warning({});
  }
  const std::string obstacle = lone_start_obstacle(*inputs, config_.effective(), state_, self());
  set_warning(obstacle.empty() ? "" : "lone-start does not apply: " + obstacle);
  if (!obstacle.empty() && !mutant::active("PM34")) return;
  if (!next_request_) step_.log(Level::notice, "lone-start: asking corosync for quorum without " + inputs->target.name);
  if (!next_request_ || now() >= *next_request_) {
    step_.emit(CancelWaitForAll{});
    next_request_ = now() + request_interval;
  }
  step_.wake_at(*next_request_);
}

void LoneStart::set_warning(std::string text) {
  if (text == warning_) return;
  warning_ = std::move(text);
  if (!warning_.empty()) step_.log(Level::warning, warning_);
  step_.status_changed();
}

}  // namespace duet::node
