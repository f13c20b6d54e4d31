// SPDX-License-Identifier: Apache-2.0
// See machine_reboot.hpp.
#include "daemon/execd/machine/machine_reboot.hpp"

#include "daemon/execd/common/boot.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/unit_files.hpp"
#include "platform/units/shutdown_locks.hpp"

namespace duet::execd {

namespace {

bool starts_at_boot(const Settings& settings, const std::string& unit) {
  return unit_enabled({settings.etc_directory + "/systemd/system"}, unit);  // a link below /run is gone by then
}

Result<void> check_reboot(const RebootMachine& order, const Settings& settings) {
  if (read_boot_id() != order.boot)
    return fail(Errc::refused, "the request is for another machine or an earlier boot of this one", "", "duet status");
  if (!starts_at_boot(settings, duetd_unit) && !starts_at_boot(settings, "duet-execd.service")) {
    return fail(Errc::refused, "duet-execd does not start at boot", "nothing would start the cluster after the reboot",
                "on that node: systemctl enable duet-execd");
  }
  if (!starts_at_boot(settings, "duet-admind.service") && !starts_at_boot(settings, "pcsd.service"))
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

void reboot_now(Loop& loop, units::UnitManager& units, const ClusterControl::Done& done) {
  const auto through_systemd = [&units, done] {
    units.begin_job(units::JobKind::start_for_good, "reboot.target",
                    [done](const Result<std::string>& job) { done(job.transform([](const std::string&) {})); });
  };
  ask_logind(loop, units, units::reboot_through_logind, through_systemd, done);
}

/// `rejoin` is null if systemd starts the cluster at boot.
void reboot_without_duetd(Loop& loop, units::UnitManager& units, Rejoin* rejoin, const ClusterControl::Done& done) {
  units.query(duetd_unit, [&loop, &units, rejoin, done](const Result<units::UnitState>& duetd) {
    if (!duetd) return done(std::unexpected{duetd.error()});
    if (duetd->has_job || (duetd->active_state != "inactive" && duetd->active_state != "failed"))
      return done(fail(Errc::refused, "the cluster has been started again on this node"));
    if (rejoin == nullptr) return reboot_now(loop, units, done);
    rejoin->request(
        [&loop, &units, done](const Result<void>& noted) { noted ? reboot_now(loop, units, done) : done(noted); });
  });
}

}  // namespace

void take_reboot_step(Loop& loop, const RebootMachine& order, const Settings& settings, units::UnitManager& units,
                      ClusterControl& control, std::optional<Rejoin>& rejoin, const ClusterControl::Done& done) {
  if (!rejoin) return done(fail(Errc::refused, "this duet-execd reboots no machine", "it was not started by systemd"));
  if (const auto good = check_reboot(order, settings); !good) return done(good);
  Rejoin* const once = starts_at_boot(settings, duetd_unit) ? nullptr : &*rejoin;
  const auto go_on = [step = order.step, &loop, &units, &control, once, done](const Result<void>& unlocked) {
    if (!unlocked || step == RebootStep::check) return done(unlocked);
    if (step == RebootStep::leave) return control.carry_out(ClusterVerb::stop, done);
    reboot_without_duetd(loop, units, once, done);
  };
  ask_logind(
      loop, units, units::check_shutdown_locks, [go_on] { go_on({}); }, go_on);
}

}  // namespace duet::execd
