// SPDX-License-Identifier: Apache-2.0
// See planned_moves.hpp.
#include "daemon/execd/common/planned_moves.hpp"

namespace duet::execd {

void PlannedMoves::operation_began(const RunAgent& order) {
  const Action effect = local_effect(order.action);
  if ((effect == Action::start || effect == Action::stop) && !failed_.contains(order.resource))
    ends_[order.resource].reset();
}

void PlannedMoves::operation_ended(const RunAgent& order, const OpOutcome& outcome, Instant now) {
  constexpr std::int32_t runs_promoted = 8;
  const Action effect = local_effect(order.action);
  const auto step = ends_.find(order.resource);
  if ((effect == Action::start || effect == Action::stop) && step != ends_.end()) step->second = now;
  if (effect != Action::start && effect != Action::monitor) return;
  if (outcome.status == OpStatus::cancelled || outcome.status == OpStatus::voided) return;
  if (outcome.status == OpStatus::done && (outcome.exit_code == 0 || outcome.exit_code == runs_promoted)) {
    failed_.erase(order.resource);
  } else {
    failed_.insert(order.resource);
    ends_.erase(order.resource);
  }
}

bool PlannedMoves::has_met(const ObjectId& resource, Instant since) const {
  const auto step = ends_.find(resource);
  return step != ends_.end() && step->second.value_or(since) >= since;
}

}  // namespace duet::execd
