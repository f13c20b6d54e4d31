// SPDX-License-Identifier: Apache-2.0
// Board: the working state of one placement attempt. Only the placement code includes this header.
#pragma once

#include <string>
#include <vector>

#include "core/policy/placement.hpp"

namespace duet::policy {

/// A set of nodes, by index.
using Nodes = std::vector<bool>;

struct Board {
  const Assessment& facts;
  const Picture& picture = facts.picture;
  Placement placed = {};
  std::vector<bool> unit_is_placed = {};
  /// Per resource and node: the sum of its finite colocations with the resources that are placed there.
  std::vector<std::vector<Score>> colocation_scores = {};
  std::vector<std::size_t> load = {};  ///< per node: how many resources are placed there so far
  std::vector<bool> cannot_run = {};   ///< per resource: it can run on no node, under any placement
  std::vector<bool> stays_down = {};   ///< `cannot_run`, plus resources that an earlier attempt left without a node
  /// Per resource: the resources that must share its node, and so restrict it to nodes where they can run.
  std::vector<std::vector<std::size_t>> bound = {};

  [[nodiscard]] std::size_t nodes() const { return picture.nodes.size(); }
  [[nodiscard]] const std::string& node_name(std::size_t node) const { return picture.nodes[node].name; }
  [[nodiscard]] const Resource& resource(std::size_t i) const { return picture.resources[i]; }
  [[nodiscard]] const ResourceStatus& status(std::size_t i) const { return facts.resources[i]; }
  [[nodiscard]] const Unit& unit_of(std::size_t i) const { return picture.units[resource(i).unit]; }
  [[nodiscard]] bool is_allowed(std::size_t i, std::size_t node) const { return placed[i].verdicts[node].allowed; }
  /// Whether the policy may neither start nor move the resource.
  [[nodiscard]] bool is_immobile(std::size_t i) const { return status(i).nowhere || status(i).is_manual; }
  /// The first member that is down and unmanaged or blocked. Running members after it could not be restarted.
  [[nodiscard]] auto gap_of(const Unit& unit) const {
    auto member = unit.members.begin();
    while (member != unit.members.end() && (!status(*member).is_manual || status(*member).is_active_on_member)) {
      ++member;
    }
    return member;
  }
};

}  // namespace duet::policy
