// SPDX-License-Identifier: Apache-2.0
// See machine_reboot.hpp.
#include "daemon/execd/machine_reboot.hpp"

#include <fmt/core.h>

#include "daemon/execd/boot.hpp"
#include "platform/process/unit_files.hpp"

namespace duet::execd {

namespace {

Result<void> check_reboot(const RebootMachine& order, const Settings& settings) {
  if (!settings.is_service)
    return fail(Errc::refused, "this duet-execd reboots no machine", "it was not started by systemd");
  if (read_boot_id() != order.boot)
    return fail(Errc::refused, "the request is for another machine or an earlier boot of this one", "", "duet status");
  // A link below /run is gone after the reboot.
  const std::vector<std::string> lasting{settings.etc_directory + "/systemd/system"};
  if (!unit_enabled(lasting, duetd_unit))
    return fail(Errc::refused, "the cluster does not start at boot", "", "duet cluster enable --all");
  if (!unit_enabled(lasting, "duet-admind.service") && !unit_enabled(lasting, "pcsd.service"))
    return fail(Errc::refused, "duet-admind does not start at boot", "", "on that node: systemctl enable duet-admind");
  return {};
}

}  // namespace

void take_reboot_step(const RebootMachine& order, const Settings& settings, units::UnitManager& units,
                      ClusterControl& control, const ClusterControl::Done& done) {
  if (const auto good = check_reboot(order, settings); !good || order.step == RebootStep::check) return done(good);
  if (order.step == RebootStep::leave) return control.carry_out(ClusterVerb::stop, done);
  units.query(duetd_unit, [&units, done](const Result<units::UnitState>& duetd) {
    if (!duetd) return done(tl::unexpected{duetd.error()});
    if (duetd->has_job || (duetd->active_state != "inactive" && duetd->active_state != "failed"))
      return done(fail(Errc::refused, "the cluster has been started again on this node"));
    units.begin_job(units::JobKind::start_for_good, "reboot.target",
                    [done](const Result<std::string>& job) { done(job.map([](const std::string&) {})); });
  });
}

}  // namespace duet::execd
