// SPDX-License-Identifier: Apache-2.0
// FailedStopLedger: the resources whose stop has failed on this node. Only evidence ends that mark (S2), so it is
// stored.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

[[nodiscard]] bool is_failed_stop(Action action, const OpOutcome& outcome);
/// The resources whose stop has failed on `node`, according to the shared state.
[[nodiscard]] std::vector<ObjectId> failed_stops_on(const ClusterState& state, NodeId node);

class FailedStopLedger : public Component {
 public:
  explicit FailedStopLedger(Services& services) : Component{services}, executor_{services.executor} {}

  void load(const StoreImage& stored);
  /// Until a mark is durable duet-execd keeps the result, so a duetd that dies meanwhile learns of it again (S20).
  void set(const ObjectId& resource, bool failed);
  [[nodiscard]] std::set<ObjectId> resources() const;

  void on_boot_known() override;
  void add_use(ResourceUse& use) const override { use.writes += unwritten_.size(); }
  void check() const override;

 private:
  Executor& executor_;
  std::map<ObjectId, BootId> marks_;   ///< with the boot in which the stop failed; only this boot once it is known
  std::multiset<ObjectId> unwritten_;  ///< one entry for each change of a mark that is in the write queue
};

}  // namespace duet::node
