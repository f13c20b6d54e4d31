// SPDX-License-Identifier: Apache-2.0
// Aliases of units, told from the other links beside them.
#include "platform/process/unit_links.hpp"

#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet {

TEST_CASE("unit links: an alias stands for its unit, a mask or a linked file for nothing else", "[process]") {
  const test::TemporaryDirectory root;
  const std::vector<std::string> directories{root.file("etc"), root.file("lib")};
  for (const std::string& directory : directories) std::filesystem::create_directory(directory);
  const auto link = [&](const char* name, const std::string& target) {
    std::filesystem::create_symlink(target, root.file(name));
  };
  link("etc/mysql.service", directories[1] + "/mysqld.service");
  link("lib/mysqld.service", "mariadb.service");
  link("etc/db@.service", "../lib/postgresql@.service");
  link("etc/masked.service", "/dev/null");
  link("etc/linked.service", "/opt/app/other.service");
  link("etc/loop.service", "loop.service");
  CHECK(own_unit_name(directories, "mysql.service") == "mariadb.service");
  CHECK(own_unit_name(directories, "db@15-main.service") == "postgresql@15-main.service");
  for (const char* name : {"masked.service", "linked.service", "loop.service", "none@a.service"})
    CHECK(own_unit_name(directories, name) == name);
}

}  // namespace duet
