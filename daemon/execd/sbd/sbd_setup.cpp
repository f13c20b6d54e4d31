// SPDX-License-Identifier: Apache-2.0
// See sbd_setup.hpp. corosync does not start without an enabled sbd, so nothing is enabled that could not run.
#include "daemon/execd/sbd/sbd_setup.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/model/state/sbd_report.hpp"
#include "core/sbd/preparation.hpp"
#include "daemon/execd/sbd/sbd_process.hpp"
#include "platform/process/agent_file.hpp"
#include "platform/process/block_device.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/read_file.hpp"
#include "platform/units/inspection.hpp"

namespace duet::execd {

namespace {

constexpr std::size_t sbd_file_max = 32UL * 1024;

Result<sbd::DiskContent> usable_sbd_disk(const std::string& path) {
  const auto ends = DUET_TRY(read_disk_ends(path, sbd::disk_front));
  auto content = sbd::parse_disk(ends.front);
  if (!content)
    return fail(Errc::refused, path + " " + content.error().what, "",
                "duet stonith sbd device setup device=" + shell_word(path));
  if (const auto good = sbd::check_timeouts(content->watchdog_s, content->loop_s, content->msgwait_s); !good) {
    return fail(Errc::refused, path + ": " + good.error().what, good.error().why, good.error().fix);
  }
  return content;
}

Duration sbd_start_timeout() {
  constexpr Duration default_of_systemd = 90s;
  const auto unit = units::UnitInspector{}.describe(sbd_unit);
  if (!unit || unit->start_timeout_us == 0) return default_of_systemd;
  return std::chrono::microseconds{std::min<std::uint64_t>(unit->start_timeout_us, limits::duration_max / 1us)};
}

/// A start delay that is already in sbd's file stays in effect unless `variables` replace it. sbd takes msgwait from
/// its first disk.
Result<void> check_sbd_start(const Settings& settings, Attributes variables) {
  const std::string file = formatted("{}/{}/sbd", settings.etc_directory, sbd_settings_directory(settings));
  variables.merge(sbd::parse_variables(read_file(file, sbd_file_max).value_or("")));
  const auto disk = usable_sbd_disk(sbd::split_disks(variables["SBD_DEVICE"], ';').front());
  return sbd::check_start_delay(variables["SBD_DELAY_START"], disk ? disk->msgwait_s : 0, sbd_start_timeout());
}

/// Returns the UUIDs of the disks if the setup is valid.
Result<std::string> check_sbd_setup(const Settings& settings, ControlSbd order) {
  DUET_TRY(sbd::check_variables(order.variables));
  if (!open_agent(settings.fence_directory, "sbd"))
    return fail(Errc::not_found, "sbd is not installed", "", "install the package sbd");
  std::error_code error;
  if (const std::string& watchdog = order.variables["SBD_WATCHDOG_DEV"];
      order.check_watchdog && !std::filesystem::is_character_file(watchdog, error)) {
    return fail(Errc::not_found, "there is no watchdog " + watchdog, "without one, a node that hangs would not reset",
                "load its driver, also at boot; then: duet stonith sbd watchdog list");
  }
  DUET_TRY(check_sbd_start(settings, order.variables));
  std::set<std::string> uuids;
  std::string& timeout = order.variables["SBD_WATCHDOG_TIMEOUT"];
  for (const std::string& path : sbd::split_disks(order.variables["SBD_DEVICE"], ';')) {
    const auto content = DUET_TRY(usable_sbd_disk(path));
    if (!uuids.insert(content.uuid).second)
      return fail(Errc::refused, path + " is the same disk as another, or a copy of it");
    if (timeout.empty()) timeout = std::to_string(content.watchdog_s);
    if (timeout == std::to_string(content.watchdog_s)) continue;
    return fail(Errc::refused,
                formatted("{} has a watchdog timeout of {} s, not {} s", path, content.watchdog_s, timeout),
                "sbd takes it from the disks, which must agree",
                "omit SBD_WATCHDOG_TIMEOUT, or: duet stonith sbd device setup device=PATH watchdog-timeout=SECONDS");
  }
  return formatted("{}", join(uuids, "\n"));
}

}  // namespace

Result<FileState> set_up_sbd(const Settings& settings, const ControlSbd& order) {
  if (order.verb == SbdVerb::disable) return FileState{};
  if (order.verb != SbdVerb::read) {
    const auto uuids = DUET_TRY(check_sbd_setup(settings, order));
    if (order.verb == SbdVerb::check) return FileState{true, uuids, {}};
  }
  const auto directory = DUET_TRY(DurableDirectory::open(settings.etc_directory, sbd_settings_directory(settings)));
  const auto before = directory.read("sbd", sbd_file_max);
  if (!before && before.error().code != Errc::not_found) return std::unexpected{before.error()};
  const std::string text = before.value_or("");
  if (order.verb == SbdVerb::read) return FileState{before.has_value(), text, {}};
  const std::string wanted = sbd::with_variables(text, order.variables);
  if (wanted == text) return FileState{};
  auto written = directory.keep("sbd", "sbd.previous");
  if (written) written = directory.write("sbd", wanted, 0644);
  DUET_TRY(written);
  return FileState{};
}

}  // namespace duet::execd
