// SPDX-License-Identifier: Apache-2.0
// See lifetimes.hpp.
#include "core/node/config/lifetimes.hpp"

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"

namespace duet::node {

namespace {

constexpr Duration deletion_retry = 5s;  ///< while nothing can be committed, or the proposal was lost

}  // namespace

void ConstraintLifetimes::poll() {
  std::map<std::pair<ObjectId, Duration>, Instant> counted;
  for (const LocationConstraint& item : config_.committed().locations) {
    if (item.lifetime == Duration{0}) continue;
    const auto key = std::pair{item.id, item.lifetime};
    const auto known = due_.find(key);
    Instant due = known != due_.end() ? known->second : now() + item.lifetime;
    if (now() >= due) {
      if (requests_.may_propose_unattended()) {
        requests_.propose_unattended(formatted("resource clear {} {} (its lifetime of {} has expired)", item.resource,
                                               name_of(item.node), format_duration(item.lifetime)),
                                     {DeleteConstraints{{item.id}}}, Verdict::none);
      }
      due = now() + deletion_retry;
    }
    counted.emplace(key, due);
    step_.wake_at(due);
  }
  due_ = std::move(counted);
}

}  // namespace duet::node
