// SPDX-License-Identifier: Apache-2.0
// One resource costs at most one fencing of each node (S23): what had a node fenced is remembered until a cleanup.
#include <fmt/core.h>

#include "core/base/mutant.hpp"
#include "core/node/impl.hpp"
#include "core/policy/plan.hpp"

namespace duet {

void NodeCore::Impl::load_causes_of_fencing(const StoreImage& stored) {
  for (const StoreCausedFencing& mark : stored.caused_fencing) {
    caused_fencing_.insert({mark.resource, mark.node});
    const auto resource = state_.resources.find(mark.resource);
    if (resource != state_.resources.end() && state_.nodes.contains(mark.node)) {
      resource->second.on[mark.node].caused_fencing = true;
    }
  }
}

/// The boot of the other node is about to be forgotten, and its failures with it. That node is not part of the stream
/// at this moment; it learns of the marks when it joins.
void NodeCore::Impl::note_causes_of_fencing(NodeId node) {
  if (mutant::active("PM13")) return;
  for (const ObjectId& id : causes_of_fencing(policy_input(), node)) {
    state_.resources[id].on[node].caused_fencing = true;
    log(Level::warning, fmt::format("{} had {} fenced and stays banned from it until a cleanup", id, name_of(node)));
  }
}

/// Keeps the ledger equal to the shared state.
void NodeCore::Impl::maintain_causes_of_fencing() {
  if (!plan_is_new_ || syncing_) return;
  std::vector<StoreRecord> records;
  for (const auto& [id, resource] : state_.resources) {
    for (const auto& [node, on] : resource.on) {
      if (on.caused_fencing && caused_fencing_.insert({id, node}).second) {
        records.emplace_back(StoreCausedFencing{id, node, true});
      }
    }
  }
  // Before this node's join report the shared state may lack what only this ledger knows.
  const bool reported = state_.nodes[identity_.id].reported;
  std::erase_if(caused_fencing_, [&](const auto& mark) {
    const ResourceOnNode* on = state_.find(mark.first, mark.second);
    if (!reported || (on != nullptr && on->caused_fencing)) return false;
    records.emplace_back(StoreCausedFencing{mark.first, mark.second, false});
    return true;
  });
  if (!records.empty()) owe(std::move(records));
}

}  // namespace duet
