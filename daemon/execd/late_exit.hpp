// SPDX-License-Identifier: Apache-2.0
// LateExit: ends duet-execd after a duetd that is being stopped too. systemctl queues one job after the other, so the
// order of the units does not hold when a command names duet-execd first.
#pragma once

#include "platform/service/notifier.hpp"
#include "platform/units/unit_manager.hpp"

namespace duet::execd {

class LateExit {
 public:
  LateExit(Loop& loop, units::UnitManager& units, Notifier& notifier);
  /// Stops the loop as soon as duetd does not need this process to leave the cluster.
  void begin();

 private:
  void ask();

  Loop& loop_;
  units::UnitManager& units_;
  Notifier& notifier_;
  Timer ask_again_;
  Timer exit_;
};

}  // namespace duet::execd
