// SPDX-License-Identifier: Apache-2.0
// CorosyncKeeper: starts corosync again when it has ended under a running duetd. Restart= in corosync's unit would not
// do: systemd would restart duetd with it, which stops the resources.
#pragma once

#include <functional>
#include <memory>

#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class CorosyncKeeper {
 public:
  /// corosync is not started while `held_back` returns true.
  CorosyncKeeper(Loop& loop, units::UnitManager& units, std::function<bool()> held_back);

 private:
  void check();
  /// Calls `then` if the unit has no job and is in the wanted state: down if `down` is set, otherwise active.
  void if_settled(const char* unit, bool down, const std::function<void()>& then);
  void start();

  units::UnitManager& units_;
  std::function<bool()> held_back_;
  Timer check_;
  std::shared_ptr<const units::UnitManager::Observers> observer_;
};

}  // namespace duet::execd
