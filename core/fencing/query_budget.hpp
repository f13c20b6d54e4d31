// SPDX-License-Identifier: Apache-2.0
// QueryBudget: how often a fence device may be asked about a node that is merely late. A management controller has few
// sessions, and one that is flooded may fail when it is needed.
#pragma once

#include <algorithm>

#include "core/base/time.hpp"

namespace duet {

/// Three queries a second apart, and then one every ten seconds.
class QueryBudget {
 public:
  [[nodiscard]] Instant next_allowed() const { return next_allowed_; }
  void spend(Instant now) {
    refilled_ = std::max(refilled_, now) + refill;
    next_allowed_ = std::max(now + spacing, refilled_ - (burst - 1) * refill);
  }

 private:
  static constexpr int burst = 3;
  static constexpr Duration spacing = 1s;
  static constexpr Duration refill = 10s;
  Instant refilled_{};  ///< when the whole burst is available again
  Instant next_allowed_{};
};

}  // namespace duet
