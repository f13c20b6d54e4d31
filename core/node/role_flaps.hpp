// SPDX-License-Identifier: Apache-2.0
// RoleFlaps: warns of a promoted role that keeps changing sides although nobody has asked for that.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/node/component.hpp"

namespace duet::node {

class RoleFlaps : public Component {
 public:
  explicit RoleFlaps(Services& services) : Component{services} {}

  void poll();
  [[nodiscard]] std::vector<std::string> warnings() const;

  // A commit, or a node that comes or goes, explains a change.
  void on_config_changed() override { roles_.clear(); }
  void on_new_epoch() override { roles_.clear(); }

 private:
  struct Role {
    NodeId holder;
    std::vector<Instant> changes = {};  ///< the most recent ones, oldest first
  };
  void follow(const ObjectId& id, const ResourceState& resource);

  std::map<ObjectId, Role> roles_;
};

}  // namespace duet::node
