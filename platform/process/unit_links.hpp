// SPDX-License-Identifier: Apache-2.0
// The symbolic links among systemd's unit files: aliases, and the links by which one unit starts another.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace duet {

/// The unit for which an alias stands; `unit` itself if it is no alias. Only `directories` are read, because a linked
/// unit file may be on the cluster's storage.
[[nodiscard]] std::string own_unit_name(const std::vector<std::string>& directories, std::string unit);

/// The links in the *.wants, *.requires and *.upholds directories of `directory`. Each starts the unit of its name.
[[nodiscard]] std::vector<std::filesystem::path> starting_links(const std::string& directory);
/// The links by which a boot starts init scripts, such as /etc/rc2.d/S01nginx. Package scripts go by them too.
[[nodiscard]] std::vector<std::filesystem::path> starting_script_links(const std::string& etc_directory);

}  // namespace duet
