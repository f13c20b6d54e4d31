// SPDX-License-Identifier: Apache-2.0
// StrayUnits: sends duetd a ResourceHint when a unit that must not run on this node becomes active.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "core/message/exec.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class StrayUnits {
 public:
  using Hint = std::function<void(const ResourceHint&)>;
  /// `units` may be null, and must outlive the object.
  StrayUnits(units::UnitManager* units, Hint hint);
  StrayUnits(const StrayUnits&) = delete;
  StrayUnits& operator=(const StrayUnits&) = delete;

  void watch(const ObjectId& resource, const std::string& unit);
  void unwatch(const ObjectId& resource) { watched_.erase(resource); }
  void clear() { watched_.clear(); }

 private:
  struct Unit {
    std::string name;
    std::string path = {};
    bool active = false;
  };
  void query(const ObjectId& resource, const std::string& name);
  void take_change(const units::UnitChange& change);

  units::UnitManager* units_;
  Hint hint_;
  std::map<ObjectId, Unit> watched_;
  std::shared_ptr<const units::UnitManager::Observers> observer_;
};

}  // namespace duet::execd
