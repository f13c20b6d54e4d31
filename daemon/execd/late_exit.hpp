// SPDX-License-Identifier: Apache-2.0
// LateExit: delays duet-execd's exit until a duetd that is also stopping has exited. systemctl queues its jobs one by
// one, so the ordering of the units does not apply when a command names duet-execd first.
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
