// SPDX-License-Identifier: Apache-2.0
// See corosync_keeper.hpp.
#include "daemon/execd/machine/corosync_keeper.hpp"

#include <utility>

#include "daemon/execd/common/settings.hpp"
#include "platform/log/log.hpp"

namespace duet::execd {

namespace {

/// With default settings a peer has fenced this node by then, so a corosync that keeps crashing cannot keep the
/// services from a healthy node. It also exceeds systemd's start limit interval.
constexpr Duration corosync_restart_delay = 12s;

}  // namespace

CorosyncKeeper::CorosyncKeeper(Loop& loop, units::UnitManager& units, std::function<bool()> held_back)
    : units_{units}, held_back_{std::move(held_back)}, check_{loop, [this] { check(); }} {
  const auto changed = [this](const units::UnitChange& change) {
    if (change.path.ends_with("/corosync_2eservice")) check_.arm_in(corosync_restart_delay);
  };
  observer_ = units_.observe({.job_removed = [](const std::string&, const std::string&) {},
                              .unit_changed = changed,
                              .connected = [this] { check_.arm_in(corosync_restart_delay); },
                              .lost = [] {}});
}

/// A deliberate stop of corosync stops duetd too, so corosync is restarted only while duetd is active.
void CorosyncKeeper::check() {
  if (held_back_()) return check_.arm_in(corosync_restart_delay);
  if_settled(corosync_unit, true, [this] { if_settled(duetd_unit, false, [this] { start(); }); });
}

void CorosyncKeeper::if_settled(const char* unit, bool down, const std::function<void()>& then) {
  units_.query(unit, [this, down, then](const Result<units::UnitState>& state) {
    if (!state || state->has_job) return check_.arm_in(corosync_restart_delay);
    const std::string& now = state->active_state;
    if (down ? now == "failed" || now == "inactive" : now == "active") then();
  });
}

void CorosyncKeeper::start() {
  log::write(log::Level::warning, "corosync has ended while duetd runs: starting it again");
  check_.arm_in(corosync_restart_delay);
  units_.begin_job(units::JobKind::start, corosync_unit, [](const Result<std::string>& job) {
    if (!job) log::write(log::Level::error, "cannot start corosync: " + job.error().what);
  });
}

}  // namespace duet::execd
