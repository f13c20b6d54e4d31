// SPDX-License-Identifier: Apache-2.0
// The private log is closed to others, and bounded.
#include "platform/log/private_log.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "tests/catch.hpp"

namespace duet::log {

TEST_CASE("private log: only its owner reads it, a full file makes room, and no link is followed", "[log]") {
  namespace fs = std::filesystem;
  std::string folder = "/tmp/duet-private-XXXXXX";
  REQUIRE(mkdtemp(folder.data()) != nullptr);
  const std::string path = folder + "/private.log";
  const auto content = [](const std::string& name) {
    std::ifstream file{name};
    return std::string{std::istreambuf_iterator<char>{file}, {}};
  };
  for (const char* line : {"one", "two", "three", "four", "five"}) append_to_private_log(path, line, 40);
  CHECK(fs::status(path).permissions() == (fs::perms::owner_read | fs::perms::owner_write));
  CHECK_THAT(content(path), Catch::EndsWith(" five\n") && !Catch::Contains("four"));
  CHECK_THAT(content(path + ".1"), Catch::Contains(" three\n") && !Catch::Contains("two"));
  fs::create_symlink(path, folder + "/link");
  append_to_private_log(folder + "/link", "six");
  CHECK_THAT(content(path), !Catch::Contains("six"));
  fs::remove_all(folder);
}

}  // namespace duet::log
