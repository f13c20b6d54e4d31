// SPDX-License-Identifier: Apache-2.0
// ReaderCheck: readers and the journal get all of Duet's own words, and none of an agent's (SEC-IPC 9, ADR 0062).
#pragma once

#include <cstdint>

#include "core/node/node_core.hpp"

namespace duet::sim {

/// What each simulated agent prints when it fails. It has a password.
[[nodiscard]] Sentence agent_complaint();

/// Aborts the run for a text that is unattributed, hides something else than that complaint, or shows it.
class ReaderCheck {
 public:
  void after_step(const NodeCore& core, Instant now, WallTime wall);
  static void judge(const LogLine& line);

 private:
  std::uint64_t last_event_ = 0;
  std::uint64_t steps_ = 0;
};

}  // namespace duet::sim
