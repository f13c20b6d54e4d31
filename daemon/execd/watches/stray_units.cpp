// SPDX-License-Identifier: Apache-2.0
// See stray_units.hpp.
#include "daemon/execd/watches/stray_units.hpp"

namespace duet::execd {

StrayUnits::StrayUnits(units::UnitManager* units, Hint hint) : units_{units}, hint_{std::move(hint)} {
  if (units_ == nullptr) return;
  observer_ = units_->observe({.job_removed = [](const std::string&, const std::string&) {},
                               .unit_changed = [this](const units::UnitChange& change) { take_change(change); },
                               .connected =
                                   [this] {
                                     for (const auto& [resource, unit] : watched_) query(resource, unit.name);
                                   },
                               .lost = [] {}});
}

void StrayUnits::watch(const ObjectId& resource, const std::string& unit) {
  if (units_ == nullptr) return;
  watched_.insert_or_assign(resource, Unit{unit});
  query(resource, unit);
}

void StrayUnits::query(const ObjectId& resource, const std::string& name) {
  units_->query(name, [this, resource, name, life = std::weak_ptr{observer_}](const Result<units::UnitState>& state) {
    if (life.expired() || !state) return;
    const auto found = watched_.find(resource);
    if (found == watched_.end() || found->second.name != name) return;
    found->second.path = state->path;
    take_change(*state);
  });
}

void StrayUnits::take_change(const units::UnitChange& change) {
  for (auto& [resource, unit] : watched_) {
    if (unit.path != change.path) continue;
    const bool was_active = std::exchange(unit.active, change.is_up());
    if (unit.active && !was_active)
      hint_({resource, vouched("unit " + unit.name + " was started outside the cluster")});
  }
}

}  // namespace duet::execd
