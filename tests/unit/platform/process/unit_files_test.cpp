// SPDX-License-Identifier: Apache-2.0
// Units by their files.
#include "platform/process/unit_files.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("unit files: installed, enabled, running", "[process]") {
  namespace fs = std::filesystem;
  const fs::path root = fs::temp_directory_path() / ("duet-unit-files-" + std::to_string(getpid()));
  fs::create_directories(root / "units/multi-user.target.wants");
  fs::create_directories(root / "cgroup/unified/system.slice/haproxy.service");
  const std::vector<std::string> directories{root / "nothing", root / "units"};
  CHECK_FALSE(unit_installed(directories, "haproxy.service"));
  std::ofstream{root / "units/haproxy.service"} << "[Unit]\n";
  CHECK(unit_installed(directories, "haproxy.service"));
  CHECK_FALSE(unit_enabled(directories, "haproxy.service"));
  fs::create_symlink("../haproxy.service", root / "units/multi-user.target.wants/haproxy.service");
  CHECK(unit_enabled(directories, "haproxy.service"));
  CHECK_FALSE(unit_enabled(directories, "haproxy.socket"));
  CHECK(unit_has_cgroup(root / "cgroup", "haproxy.service"));
  CHECK_FALSE(unit_has_cgroup(root / "cgroup", "other.service"));
  fs::remove_all(root);
}

}  // namespace duet
