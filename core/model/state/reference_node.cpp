// SPDX-License-Identifier: Apache-2.0
// See reference_node.hpp.
#include "core/model/state/reference_node.hpp"

#include <algorithm>
#include <set>

#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/state/readiness.hpp"

namespace duet {

namespace {

constexpr std::string_view before_file = "the file ";
constexpr std::string_view after_file = " differs from that on ";

void add_nodes_of(const ClusterState& state, const ObjectId& id, std::set<NodeId>& nodes) {
  for (const auto& [node, unused] : state.nodes) {
    if (const ResourceOnNode* on = state.find(id, node); on != nullptr && on->may_run) nodes.insert(node);
  }
}

std::vector<ObjectId> clones_beside(const ClusterConfig& config, const ObjectId& id, Score least) {
  std::vector<ObjectId> followed;
  for (const ColocationConstraint& tie : config.colocations) {
    const auto clone = tie.score >= least ? clone_options(config, tie.with) : std::nullopt;
    if (!clone || clone->promotable || clone->max < 2 ||
        !std::ranges::contains(primitives_of(config, tie.resource), id))
      continue;
    if (config.clone_around(id) == nullptr)
      std::ranges::copy(primitives_of(config, tie.with), std::back_inserter(followed));
  }
  return followed;
}

}  // namespace

std::vector<ObjectId> followed_clones(const ClusterConfig& config, const ObjectId& id) {
  return clones_beside(config, id, Score::infinity());
}

std::optional<NodeId> reference_node(const ClusterConfig& config, const ClusterState& state, const ObjectId& id) {
  std::set<NodeId> nodes;
  add_nodes_of(state, id, nodes);
  if (nodes.size() > 1) {
    nodes.clear();
    for (const Primitive& one : config.primitives) {
      if (std::ranges::contains(clones_beside(config, one.id, Score{1}), id)) add_nodes_of(state, one.id, nodes);
    }
  }
  return nodes.size() == 1 ? std::optional{*nodes.begin()} : std::nullopt;
}

std::string file_difference_text(std::string_view file, std::string_view other) {
  return formatted("{}{}{}{}", before_file, file, after_file, other);
}

std::string differing_file_of(const ServiceNote& fault) {
  const std::size_t end = fault.text.find(after_file, before_file.size());
  if (!fault.text.starts_with(before_file) || end == std::string::npos) return {};
  return fault.text.substr(before_file.size(), end - before_file.size());
}

JudgedFault judge_fault(const ClusterConfig& config, const ClusterState& state, NodeId reporter,
                        const ServiceNote& fault) {
  const std::string file = differing_file_of(fault);
  if (file.empty()) return {config.node_name(reporter), unready_text(config.node_name(reporter), fault)};
  const auto reference = reference_node(config, state, fault.resource);
  for (const Node& node : config.nodes) {
    if (!reference || node.id == *reference) continue;
    const ServiceNote seen{fault.resource, file_difference_text(file, config.node_name(*reference))};
    return {node.name, unready_text(node.name, seen)};
  }
  return {"", formatted("the file {} of {} differs between the nodes", file, fault.resource)};
}

}  // namespace duet
