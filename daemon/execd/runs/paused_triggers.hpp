// SPDX-License-Identifier: Apache-2.0
// PausedTriggers: the sockets, timers and other triggers that were stopped only because they would have started a
// stopped resource again. They start again with that resource. One that is a resource itself counts as running
// meanwhile. The records are files, so they outlast this process but not the boot.
#pragma once

#include <functional>
#include <string>

#include "daemon/execd/common/settings.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class PausedTriggers {
 public:
  /// No resource id begins with a dot, so the directory's name cannot collide with a record of LastStarts.
  explicit PausedTriggers(const Settings& settings) : directory_{settings.services() + "/.paused/"} {}

  /// Records that `trigger` is about to be stopped for the sake of `unit`. A failure is only logged.
  void add(const std::string& trigger, const std::string& unit) const;
  void remove(const std::string& trigger) const;
  [[nodiscard]] bool contains(const std::string& trigger) const;
  /// Queues a start of each trigger that was paused for `unit`. systemd orders a later start of `unit` after these.
  /// `done` may be called from within this call. Error: try_again.
  void resume(
      units::UnitManager& units, const std::string& unit,
      const std::function<void(const Result<void>&)>& done = [](const Result<void>&) {}) const;

 private:
  std::string directory_;
};

}  // namespace duet::execd
