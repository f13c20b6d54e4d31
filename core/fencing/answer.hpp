// SPDX-License-Identifier: Apache-2.0
// What the exit code of a fence agent's `status` says (agents.md 4.1).
#pragma once

#include <cstdint>
#include <string>

#include "core/base/concat.hpp"
#include "core/model/state/state.hpp"

namespace duet {

inline constexpr std::int32_t status_on = 0;
inline constexpr std::int32_t status_off = 2;
inline constexpr const char* agent_timeout_text = "the agent timed out";

/// The agent has run to its end, and ended with `code`.
[[nodiscard]] inline bool exited_with(const OpOutcome& outcome, std::int32_t code) {
  return outcome.status == OpStatus::done && outcome.exit_code == code;
}

/// Why a call of a fence agent has failed.
[[nodiscard]] inline Sentence agent_failure_text(const OpOutcome& outcome) {
  if (outcome.status == OpStatus::timed_out) return vouched(agent_timeout_text);
  if (outcome.status == OpStatus::not_installed) return worded("the agent is not installed here");
  if (!outcome.reason.empty()) return outcome.reason;
  if (outcome.status != OpStatus::done) return worded("the agent was {}", vouched(to_string(outcome.status)));
  return worded("the agent exited with code {}", outcome.exit_code);
}

}  // namespace duet
