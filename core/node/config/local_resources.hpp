// SPDX-License-Identifier: Apache-2.0
// LocalResources: the resources that this node's duet-execd knows, and those that still run here after their deletion.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

class LocalResources : public Component {
 public:
  explicit LocalResources(Services& services) : Component{services} {}

  [[nodiscard]] bool is_configured(const ObjectId& resource) const { return agents_.contains(resource); }
  /// Call before `adopted` replaces the shared state. An orphan is a resource that was started here under an outdated
  /// configuration, and that the peer has deleted meanwhile.
  void find_orphans(const ClusterState& adopted);
  [[nodiscard]] const std::set<ObjectId>& orphans() const { return orphans_; }
  void forget_orphans() { orphans_.clear(); }
  [[nodiscard]] std::vector<Finding> warnings() const;

  /// Tells duet-execd to forget what was deleted.
  void on_config_changed() override;
  void add_use(ResourceUse& use) const override { use.agents += agents_.size(); }

 private:
  [[nodiscard]] std::string orphan_text() const;

  std::map<ObjectId, AgentRef> agents_;  ///< of the effective configuration at its last change
  std::set<ObjectId> orphans_;           ///< resources that may run here but are not configured
};

}  // namespace duet::node
