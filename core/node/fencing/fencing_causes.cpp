// SPDX-License-Identifier: Apache-2.0
// See fencing_causes.hpp.
#include "core/node/fencing/fencing_causes.hpp"

#include "core/base/format.hpp"
#include "core/base/mutant.hpp"
#include "core/policy/plan.hpp"

namespace duet::node {

void FencingCauses::load(StateWriter& writer, const StoreImage& stored) {
  for (const StoreCausedFencing& record : stored.caused_fencing) {
    stored_.insert({record.resource, record.node});
    writer.mark_caused_fencing(record.resource, record.node);
  }
}

void FencingCauses::mark(StateWriter& writer, NodeId node) {
  if (mutant::active("PM13")) return;
  for (const ObjectId& id : causes_of_fencing(planner_.input(), node)) {
    writer.mark_caused_fencing(id, node);
    step_.log(Level::warning,
              formatted("{} had {} fenced and stays banned from it until a cleanup, unless it can run nowhere else", id,
                        name_of(node)));
  }
}

void FencingCauses::poll() {
  if (!plan_status_.is_new() || channel_.receives_snapshot()) return;
  std::vector<StoreRecord> records;
  for (const auto& [id, resource] : state_.resources) {
    for (const auto& [node, on] : resource.on) {
      if (on.caused_fencing && stored_.insert({id, node}).second) {
        records.emplace_back(StoreCausedFencing{id, node, true});
      }
    }
  }
  // Before this node's join report the shared state may lack what only this ledger knows.
  const bool reported = state_.node(self()).reported;
  std::erase_if(stored_, [&](const auto& item) {
    const ResourceOnNode* on = state_.find(item.first, item.second);
    if (!reported || (on != nullptr && on->caused_fencing)) return false;
    records.emplace_back(StoreCausedFencing{item.first, item.second, false});
    return true;
  });
  if (!records.empty()) writes_.enqueue(std::move(records));
}

std::vector<ObjectId> FencingCauses::against_peer() const {
  std::vector<ObjectId> resources;
  for (const auto& [resource, node] : stored_) {
    if (node != self()) resources.push_back(resource);
  }
  return resources;
}

}  // namespace duet::node
