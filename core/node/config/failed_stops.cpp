// SPDX-License-Identifier: Apache-2.0
// See failed_stops.hpp.
#include "core/node/config/failed_stops.hpp"

#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"

namespace duet::node {

bool is_failed_stop(Action action, const OpOutcome& outcome) {
  return action == Action::stop && outcome.status != OpStatus::voided && outcome.status != OpStatus::not_installed &&
         !exited_with(outcome, 0);
}

std::vector<ObjectId> failed_stops_on(const ClusterState& state, NodeId node) {
  std::vector<ObjectId> failed;
  for (const auto& [id, resource] : state.resources) {
    if (const ResourceOnNode* on = state.find(id, node); on != nullptr && on->stop_failed) failed.push_back(id);
  }
  return failed;
}

void FailedStopLedger::load(const StoreImage& stored) {
  for (const StoreStopFailed& mark : stored.stop_failed) {
    if (mark.failed) {
      marks_.insert_or_assign(mark.resource, mark.boot);
    } else {
      marks_.erase(mark.resource);
    }
  }
}

void FailedStopLedger::set(const ObjectId& resource, bool failed) {
  if (marks_.contains(resource) == failed) return;
  const BootId& boot = step_.incarnation().boot;
  if (failed) {
    marks_.insert_or_assign(resource, boot);
    if (!mutant::active("PM6")) executor_.hold_stops(resource);
  } else {
    marks_.erase(resource);
    executor_.release_stops(resource);
  }
  unwritten_.insert(resource);
  writes_.enqueue({StoreStopFailed{resource, boot, failed}}, [this, resource] {
    unwritten_.erase(unwritten_.find(resource));
    if (!unwritten_.contains(resource)) executor_.release_stops(resource);
  });
}

std::set<ObjectId> FailedStopLedger::resources() const {
  std::set<ObjectId> marked;
  for (const auto& [resource, boot] : marks_) marked.insert(resource);
  return marked;
}

void FailedStopLedger::on_boot_known() {
  std::erase_if(marks_, [this](const auto& mark) { return mark.second != step_.incarnation().boot; });
}

void FailedStopLedger::check() const {
  for (const auto& [resource, boot] : marks_) DUET_INVARIANT(!step_.knows_boot() || boot == step_.incarnation().boot);
  DUET_INVARIANT(unwritten_.empty() || !writes_.is_empty() || step_.is_stopped());
}

}  // namespace duet::node
