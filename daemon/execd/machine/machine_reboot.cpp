// SPDX-License-Identifier: Apache-2.0
// See machine_reboot.hpp.
#include "daemon/execd/machine/machine_reboot.hpp"

#include "daemon/execd/common/boot.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/unit_files.hpp"
#include "platform/units/shutdown_locks.hpp"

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

/// Calls `with_logind` in a thread if logind runs, and else `without`. A logind that does not run has no locks, and a
/// question would start it.
void ask_logind(Loop& loop, units::UnitManager& units, Result<void> (*with_logind)(),
                const std::function<void()>& without, const ClusterControl::Done& done) {
  units.query("systemd-logind.service", [&loop, with_logind, without, done](const Result<units::UnitState>& logind) {
    if (!logind && logind.error().code != Errc::not_found) return done(std::unexpected{logind.error()});
    if (!logind || logind->active_state == "inactive" || logind->active_state == "failed") return without();
    const bool taken =
        start_detached([&loop, with_logind, done] { loop.post([done, answer = with_logind()] { done(answer); }); });
    if (!taken) done(fail(Errc::busy, "duet-execd has no thread left", "", "try again"));
  });
}

void reboot_without_duetd(Loop& loop, units::UnitManager& units, const ClusterControl::Done& done) {
  units.query(duetd_unit, [&loop, &units, done](const Result<units::UnitState>& duetd) {
    if (!duetd) return done(std::unexpected{duetd.error()});
    if (duetd->has_job || (duetd->active_state != "inactive" && duetd->active_state != "failed"))
      return done(fail(Errc::refused, "the cluster has been started again on this node"));
    const auto through_systemd = [&units, done] {
      units.begin_job(units::JobKind::start_for_good, "reboot.target",
                      [done](const Result<std::string>& job) { done(job.transform([](const std::string&) {})); });
    };
    ask_logind(loop, units, units::reboot_through_logind, through_systemd, done);
  });
}

}  // namespace

void take_reboot_step(Loop& loop, const RebootMachine& order, const Settings& settings, units::UnitManager& units,
                      ClusterControl& control, const ClusterControl::Done& done) {
  if (const auto good = check_reboot(order, settings); !good) return done(good);
  const auto go_on = [step = order.step, &loop, &units, &control, done](const Result<void>& unlocked) {
    if (!unlocked || step == RebootStep::check) return done(unlocked);
    step == RebootStep::leave ? control.carry_out(ClusterVerb::stop, done) : reboot_without_duetd(loop, units, done);
  };
  ask_logind(
      loop, units, units::check_shutdown_locks, [go_on] { go_on({}); }, go_on);
}

}  // namespace duet::execd
