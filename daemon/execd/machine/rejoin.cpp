// SPDX-License-Identifier: Apache-2.0
// See rejoin.hpp.
#include "daemon/execd/machine/rejoin.hpp"

#include <utility>

#include "core/base/format.hpp"
#include "daemon/execd/common/settings.hpp"
#include "platform/log/log.hpp"

namespace duet::execd {

namespace {

void log_rejoin_error(std::string_view what, const Error& error) {
  log::write(log::Level::error, formatted("{}: {}{}{}", what, error.what, error.why.empty() ? "" : ": ", error.why));
}

}  // namespace

Rejoin::Rejoin(units::UnitManager& units, ClusterControl& control, OnDisk on_disk, BootId boot)
    : units_{units}, control_{control}, on_disk_{std::move(on_disk)}, boot_{std::move(boot)} {
  const auto changed = [this](const units::UnitChange& change) {
    if (change.path.ends_with("/duetd_2eservice")) withdraw_if_started();
  };
  observer_ = units_.observe({.job_removed = [](const std::string&, const std::string&) {},
                              .unit_changed = changed,
                              .connected = [this] { withdraw_if_started(); },
                              .lost = [] {}});
  on_disk_(&NodeFiles::rejoin_note, [this](const Result<BootId>& asker) {
    if (!asker) return log_rejoin_error("cannot tell whether this node is to rejoin the cluster", asker.error());
    if (*asker == BootId{}) return;
    if (*asker != boot_) return start_cluster();
    is_requested_ = true;
    withdraw_if_started();
  });
}

void Rejoin::request(ClusterControl::Done done) {
  is_requested_ = true;
  set_note(boot_, std::move(done));
  withdraw_if_started();
}

void Rejoin::set_note(const BootId& boot, ClusterControl::Done done) {
  on_disk_([boot](const NodeFiles& files) { return files.set_rejoin_note(boot).transform([&] { return boot; }); },
           [done = std::move(done)](const Result<BootId>& set) { done(set.transform([](const BootId&) {})); });
}

void Rejoin::start_cluster() {
  const auto report = [](const Result<void>& started) {
    if (!started) log_rejoin_error("cannot rejoin the cluster after 'duet node reboot'", started.error());
  };
  set_note({}, [this, report](const Result<void>& removed) {
    if (!removed) return report(removed);
    log::audit("starting the cluster once, because 'duet node reboot' has rebooted this node");
    control_.carry_out(ClusterVerb::start, report);
  });
}

void Rejoin::withdraw_if_started() {
  if (!is_requested_) return;
  units_.query(duetd_unit, [this](const Result<units::UnitState>& duetd) {
    if (!is_requested_ || !duetd || duetd->active_state == "inactive" || duetd->active_state == "failed") return;
    is_requested_ = false;
    set_note({}, [this](const Result<void>& removed) {
      if (removed) return;
      is_requested_ = true;
      log_rejoin_error("the next boot would still start the cluster", removed.error());
    });
  });
}

}  // namespace duet::execd
