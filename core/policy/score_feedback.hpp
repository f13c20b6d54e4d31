// SPDX-License-Identifier: Apache-2.0
// Agents delete their promotion score when they stop. A placement that follows a score, and thereby restarts the
// instance that set the score, would be aborted halfway and repeated forever. This module finds such placements.
#pragma once

#include <vector>

#include "core/policy/placement.hpp"

namespace duet::policy {

/// A running resource that a placement removes from its node, which also stops the instance that is to be promoted.
struct Displacement {
  std::size_t role = 0;
  std::size_t promoted_on = 0;
  std::size_t resource = 0;  ///< the instance itself, or a resource that it is ordered after
  std::size_t runs_on = 0;
};

/// Whether resource `i` is placed on `node`, and not just until an anti-colocated resource can start there.
[[nodiscard]] bool remains_on(const Picture& picture, const Placement& placed, std::size_t i, std::size_t node);

/// `role` is the first of its unit. The caller must find out whether the scores are the cause.
[[nodiscard]] std::vector<Displacement> displacements(const Assessment& facts, const Placement& placed,
                                                      std::size_t role);

/// Why the resource may not leave its node.
[[nodiscard]] Why stays_why(const Picture& picture, const Displacement& found);
/// Why the instance may not be promoted.
[[nodiscard]] Why unpromoted_why(const Picture& picture, const Displacement& found);

}  // namespace duet::policy
