// SPDX-License-Identifier: Apache-2.0
// Whether the goal of a command is reached, can still be reached, or cannot.
#pragma once

#include "cli/forecast/proposal.hpp"
#include "core/message/ipc.hpp"
#include "core/model/plan.hpp"

namespace duet::cli {

/// Where the cluster stands with respect to a goal.
enum class Progress : std::uint8_t {
  working,  ///< something is under way, or may begin
  reached,
  unreachable,  ///< nothing is under way any more, and the goal is not reached
};
struct Standing {
  Progress progress = Progress::working;
  std::string why;  ///< of unreachable, or what is waited for
};

[[nodiscard]] Standing standing(const ClusterView& view, const Plan& plan, const Goal& goal);

[[nodiscard]] bool awaits_steps_of(const Goal& goal, const ObjectId& id);
/// A monitor is no step.
[[nodiscard]] bool has_step_pending(const ResourceOnNode& on);

}  // namespace duet::cli
