// SPDX-License-Identifier: Apache-2.0
// What the parts of the fencer share: its knowledge of the devices, and its output.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/fencing/power_states.hpp"
#include "core/fencing/request.hpp"

namespace duet {

struct FenceContext {
  FenceAgents agents;
  PowerStates power;
  std::vector<ExecRequest> calls;
  std::vector<FencerNote> notes;

  /// An agent without metadata is taken to offer every action.
  [[nodiscard]] bool offers(const std::string& agent, const std::string& action) const {
    const FenceAgent* known = find_agent(agents, agent);
    return known == nullptr || known->offers(action);
  }
  void cancel(std::uint64_t run) {
    if (run != 0) calls.emplace_back(CancelRun{run});
  }
  void cancel_queries(PowerStates::Reason reason) {
    for (const std::uint64_t run : power.drop(reason)) cancel(run);
  }
};

[[nodiscard]] inline std::optional<Instant> earlier_wakeup(std::optional<Instant> one, std::optional<Instant> other) {
  return one && other ? std::min(one, other) : std::max(one, other);
}

}  // namespace duet
