// SPDX-License-Identifier: Apache-2.0
// A role change: the demotions, stops, starts and promotions of one cloned primitive that belong together, with the
// notifications around them. Agents read their situation from its lists, so these stay the same until it ends.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "core/model/ids.hpp"

namespace duet {

/// The phases, in execution order. The numbers are on the wire.
enum class Phase : std::uint8_t { demote, stop, start, promote };
inline constexpr std::array all_phases{Phase::demote, Phase::stop, Phase::start, Phase::promote};

/// The stages of each phase, in execution order. The numbers are on the wire.
enum class Stage : std::uint8_t { pre, action, post };

/// Node ids in ascending order.
using NodeList = std::vector<NodeId>;

struct RoleLists {
  NodeList active;                 ///< before the change, in any role
  NodeList promoted;               ///< before the change
  std::array<NodeList, 4> phases;  ///< where the action of each phase runs, or is implied by a fencing

  [[nodiscard]] const NodeList& of(Phase phase) const { return phases.at(static_cast<std::size_t>(phase)); }
  [[nodiscard]] NodeList& of(Phase phase) { return phases.at(static_cast<std::size_t>(phase)); }
  friend bool operator==(const RoleLists&, const RoleLists&) = default;
};

struct RoleStep {
  RoleLists lists;
  Phase phase{};
  Stage stage{};
  friend bool operator==(const RoleStep&, const RoleStep&) = default;
};

struct RoleChange {
  RoleStep step;     ///< the step of the newest action request
  NodeList ordered;  ///< the nodes to which that step has been dispatched
  friend bool operator==(const RoleChange&, const RoleChange&) = default;
};

/// The coordinator's decision that a role change is complete, or that its lists no longer describe what is needed.
struct RoleChangeEnd {
  ObjectId resource;
  NodeList reported;  ///< fenced nodes about which the other instance has been notified
  friend bool operator==(const RoleChangeEnd&, const RoleChangeEnd&) = default;
};

}  // namespace duet
