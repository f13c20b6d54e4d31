// SPDX-License-Identifier: Apache-2.0
// See late_exit.hpp.
#include "daemon/execd/late_exit.hpp"

#include "daemon/execd/common/settings.hpp"

namespace duet::execd {

namespace {

/// One systemctl command queues all of its jobs within this time. If not, duet-unit-hook starts another executor.
constexpr Duration same_command = 300ms;
constexpr Duration duetd_poll = 50ms;
constexpr Duration systemd_patience = 5s;

}  // namespace

LateExit::LateExit(Loop& loop, units::UnitManager& units, Notifier& notifier)
    : loop_{loop}, units_{units}, notifier_{notifier}, ask_again_{loop, [this] { ask(); }}, exit_{loop, [this] {
                                                                                                    loop_.stop();
                                                                                                  }} {}

void LateExit::begin() {
  if (exit_.armed()) return;
  exit_.arm_in(same_command);
  ask();
}

void LateExit::ask() {
  units_.query(duetd_unit, [this](const Result<units::UnitState>& state) {
    if (state && state->active_state == "deactivating") {
      exit_.arm_in(systemd_patience);
      notifier_.extend_timeout(2 * systemd_patience);
    } else if (state && state->active_state != "active") {
      return loop_.stop();
    }
    ask_again_.arm_in(duetd_poll);
  });
}

}  // namespace duet::execd
