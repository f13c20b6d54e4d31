// SPDX-License-Identifier: Apache-2.0
// See unit_files.hpp. A directory that is not there has nothing in it.
#include "platform/process/unit_files.hpp"

#include <algorithm>
#include <filesystem>

#include "platform/process/listing.hpp"

namespace duet {

namespace fs = std::filesystem;

const std::vector<std::string>& unit_directories() {
  static const std::vector<std::string> directories{"/etc/systemd/system", "/run/systemd/system",
                                                    "/usr/local/lib/systemd/system", "/usr/lib/systemd/system",
                                                    "/lib/systemd/system"};
  return directories;
}

bool unit_installed(const std::vector<std::string>& directories, const std::string& unit) {
  return std::any_of(directories.begin(), directories.end(), [&](const std::string& directory) {
    std::error_code error;
    return fs::exists(directory + "/" + unit, error);
  });
}

bool unit_enabled(const std::vector<std::string>& directories, const std::string& unit) {
  for (const std::string& directory : directories) {
    for (const auto& entry : Listing{directory}) {
      const std::string ending = entry.path().extension();
      if (ending != ".wants" && ending != ".requires") continue;
      std::error_code missing;
      if (fs::is_symlink(entry.path() / unit, missing)) return true;
    }
  }
  return false;
}

bool unit_has_cgroup(const std::string& hierarchy, const std::string& unit) {
  for (const char* mounted : {"", "/unified", "/systemd"}) {  // version 2, and beside version 1
    std::error_code error;
    if (fs::exists(hierarchy + mounted + "/system.slice/" + unit, error)) return true;
  }
  return false;
}

}  // namespace duet
