// SPDX-License-Identifier: Apache-2.0
// RoleFlaps: warns of a promoted role that keeps moving between the nodes without an administrator's request.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

class RoleFlaps : public Component {
 public:
  explicit RoleFlaps(Services& services) : Component{services} {}

  void poll();
  [[nodiscard]] std::vector<Finding> warnings() const;

  // A commit, or a node that joins or leaves, explains a role change, so counting restarts.
  void on_config_changed() override { roles_.clear(); }
  void on_new_epoch() override { roles_.clear(); }

 private:
  struct Role {
    NodeId holder;
    std::vector<Instant> changes = {};  ///< the most recent role changes, oldest first
  };
  void follow(const ObjectId& id, const ResourceState& resource);

  std::map<ObjectId, Role> roles_;
};

}  // namespace duet::node
