// SPDX-License-Identifier: Apache-2.0
// How the sbd daemon is set up: its file of variables, and what the titles of its processes say.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"
#include "core/sbd/disk.hpp"

namespace duet::sbd {

/// The paths in a list, without blanks around them and without repetitions.
[[nodiscard]] std::vector<std::string> split_disks(std::string_view list, char separator);

/// The variables of /etc/default/sbd, as systemd reads them.
[[nodiscard]] Attributes parse_variables(std::string_view file);

struct DaemonSettings {
  std::vector<std::string> disks;
  std::uint32_t io_s = default_io_s;
  std::string fault = {};  ///< why a daemon with these settings might not reset its node
};
[[nodiscard]] DaemonSettings daemon_settings(std::string_view file);

/// The sbd process that reads one disk. It has a watcher's process title only while the disk is readable.
struct Watcher {
  std::string disk;
  std::size_t slot = 0;
  friend bool operator==(const Watcher&, const Watcher&) = default;
};
[[nodiscard]] std::optional<Watcher> parse_watcher(std::string_view title);

}  // namespace duet::sbd
