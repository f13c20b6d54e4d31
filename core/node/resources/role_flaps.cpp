// SPDX-License-Identifier: Apache-2.0
// See role_flaps.hpp.
#include "core/node/resources/role_flaps.hpp"

#include <algorithm>
#include <utility>

#include "core/base/format.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::node {

namespace {

constexpr std::size_t role_changes_to_warn = 3;
constexpr Duration role_change_window = 10min;

}  // namespace

void RoleFlaps::follow(const ObjectId& id, const ResourceState& resource) {
  if (resource.preferred) {
    roles_.erase(id);
    return;
  }
  const auto is_promoted = [](const auto& place) { return place.second.promotion == Promotion::promoted; };
  if (std::ranges::count_if(resource.on, is_promoted) != 1) return;
  const NodeId holder = std::ranges::find_if(resource.on, is_promoted)->first;
  Role& role = roles_.try_emplace(id, Role{holder}).first->second;
  if (std::exchange(role.holder, holder) == holder) return;
  if (role.changes.size() == role_changes_to_warn) role.changes.erase(role.changes.begin());
  role.changes.push_back(now());
}

void RoleFlaps::poll() {
  if (plan_status_.is_new()) {
    for (const auto& [id, resource] : state_.resources) {
      if (resource.cloned) follow(id, resource);
    }
  }
  const auto is_old = [this](Instant change) { return now() - change > role_change_window; };
  for (auto& [id, role] : roles_) {
    if (std::erase_if(role.changes, is_old) > 0) step_.status_changed();
  }
}

std::vector<Finding> RoleFlaps::warnings() const {
  std::vector<Finding> all;
  for (const auto& [id, role] : roles_) {
    if (role.changes.size() < role_changes_to_warn) continue;
    all.push_back(
        {Code::role_flapping, Severity::warning, id, "",
         formatted("the promoted role of {} keeps changing sides: {} times within {} minutes; see duet events", id,
                   role_changes_to_warn, role_change_window / 1min)});
  }
  return all;
}

}  // namespace duet::node
