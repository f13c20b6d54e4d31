// SPDX-License-Identifier: Apache-2.0
// Bans and preferences that an administrator gave a lifetime: the coordinator's clock decides, an ordinary commit ends
// them on both nodes. Counted from when this duetd learnt of them, so a restart prolongs them; no wall clock (S13).
#include <fmt/core.h>

#include "core/base/duration_text.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

constexpr Duration again = 5s;  ///< while the end of a lifetime cannot be committed, or its proposal was lost

}  // namespace

void NodeCore::Impl::maintain_lifetimes() {
  std::map<std::pair<ObjectId, Duration>, Instant> counted;
  for (const LocationConstraint& item : chain_.committed().config.locations) {
    if (item.lifetime == Duration{0}) continue;
    const auto key = std::pair{item.id, item.lifetime};
    const auto known = lifetimes_.find(key);
    Instant due = known != lifetimes_.end() ? known->second : now_ + item.lifetime;
    if (now_ >= due) {
      if (acting_coordinator(state_) == identity_.id && !state_.prepared && !commit_obstacle()) end_lifetime(item);
      due = now_ + again;
    }
    counted.emplace(key, due);
    wake_at(due);
  }
  lifetimes_ = std::move(counted);
}

void NodeCore::Impl::end_lifetime(const LocationConstraint& item) {
  propose_alone(fmt::format("resource clear {} {} (its lifetime of {} has expired)", item.resource,
                            effective_.node_name(item.node), format_duration(item.lifetime)),
                {DeleteConstraints{{item.id}}}, Verdict::none);
}

}  // namespace duet
