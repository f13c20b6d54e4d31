// SPDX-License-Identifier: Apache-2.0
// The running sbd daemon as the kernel shows it. Nothing here opens a watchdog or a disk.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/sbd/settings.hpp"
#include "daemon/execd/common/settings.hpp"

namespace duet::execd {

struct SbdProcess {
  std::string identity;          ///< differs for each start of the daemon
  std::string watchdog = {};     ///< the device that sbd has open; empty: none
  std::uint32_t watchdog_s = 0;  ///< the timeout of that device; 0: the kernel does not report it
  std::vector<sbd::Watcher> watchers = {};
  bool watches_corosync = false;
  bool watches_pacemaker = false;
};

/// Empty if sbd is not running.
[[nodiscard]] std::optional<SbdProcess> find_sbd(const Settings& settings);

/// The subdirectory of /etc that holds the settings file "sbd": "sysconfig" or "default".
[[nodiscard]] std::string sbd_settings_directory(const Settings& settings);

/// The text of sbd's settings file when the daemon started; sbd overwrites its own arguments and environment. The first
/// call for a daemon keeps a copy in /run. `just_started`: the daemon was not running a moment ago. Empty if the file
/// has changed between the start and the first call.
[[nodiscard]] std::optional<std::string> sbd_settings_at_start(const Settings& settings, const SbdProcess& process,
                                                               bool just_started);

}  // namespace duet::execd
