// SPDX-License-Identifier: Apache-2.0
// SharedPorts: running services that listen on the same address and port, and so cannot serve on one node.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/health/status_model.hpp"

namespace duet {

class SharedPorts {
 public:
  static constexpr const char* remedy = "let each service listen only on its own floating address, or on another port";

  /// Goes by the listeners that the members have reported. Leaves out the resources that `is_known` rejects.
  explicit SharedPorts(
      const ClusterView& view,
      const std::function<bool(const ObjectId&)>& is_known = [](const ObjectId&) { return true; });

  [[nodiscard]] bool empty() const { return rivals_.empty(); }
  /// Why the resource could not serve beside the others that `plan` places on the node; empty if it could.
  [[nodiscard]] std::string obstacle(const Plan& plan, const ObjectId& id, NodeId node) const;
  /// Whether the resource already runs beside a rival. SO_REUSEPORT then gives each of them a part of the clients.
  [[nodiscard]] bool is_shared_now(const ObjectId& id) const;

 private:
  struct Rivals {
    ServiceNote one;  ///< the text is its endpoint
    ServiceNote other;
    bool on_one_node = false;
  };
  std::vector<Rivals> rivals_;  ///< each pair in both orders
};

}  // namespace duet
