// SPDX-License-Identifier: Apache-2.0
// Why a move is refused: asked by duetd for the request, and by the command line for its dry run.

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/policy/plan.hpp"

namespace duet {

std::optional<Error> move_obstacle(const ClusterConfig& config, const ClusterState& state, const MoveResource& move,
                                   bool quorate) {
  const Plan plan = make_plan({config, state, quorate, {}});
  const std::vector<ObjectId> members = primitives_of(config, move.id);
  for (const ObjectId& id : members) {
    const auto& verdicts = (plan.promotion.contains(id) ? plan.promotion : plan.placement).at(id).verdicts;
    const auto there = verdicts.find(move.target);
    if (there == verdicts.end() || there->second.allowed) continue;
    // A member other than the first keeps its group off the target only if that member can run elsewhere.
    const bool elsewhere =
        std::any_of(verdicts.begin(), verdicts.end(), [](const auto& item) { return item.second.allowed; });
    if (id != members.front() && !elsewhere) continue;
    for (const Why& why : there->second.why) {
      if (why.reason == Reason::colocation || why.reason == Reason::disabled) continue;
      // Colocated resources move along, so do not suggest deleting a colocation.
      std::vector<std::string> fixes = there->second.fix;
      for (const ColocationConstraint& tie : config.colocations) std::erase(fixes, "duet constraint delete " + tie.id);
      return Error{Errc::refused,
                   formatted("{} cannot run on {}: {}", id, config.node_name(move.target), why.text),
                   {},
                   fixes.size() == 1 ? fixes.front() : formatted("duet why {}", id)};
    }
  }
  return std::nullopt;
}

}  // namespace duet
