// SPDX-License-Identifier: Apache-2.0
// Maintenance of the cluster, of a node or of a resource, and is-managed=false.
#include "core/model/options/maintenance.hpp"

namespace duet {

bool is_left_alone(const ClusterConfig& config, const ClusterOptions& cluster, const ObjectId& resource, NodeId id) {
  const Primitive* primitive = config.primitive(resource);
  const Node* node = config.node(id);
  if (primitive == nullptr || node == nullptr) return false;
  const ResourceOptions options = resource_options(config, cluster, *primitive, config.group_of(resource));
  return cluster.maintenance_mode || node_options(*node).maintenance || options.maintenance || !options.managed;
}

}  // namespace duet
