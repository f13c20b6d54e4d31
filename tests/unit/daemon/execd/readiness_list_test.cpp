// SPDX-License-Identifier: Apache-2.0
// The node's list of tests and files.
#include <fstream>

#include "daemon/execd/readiness/list.hpp"
#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::execd {

TEST_CASE("readiness list: comments, quotes and the line ends of any editor", "[execd]") {
  const auto list = parse_readiness_list(
      "\xEF\xBB\xBF# a comment\r\tfile  cfg '/etc/my app/a#1.cfg' # why\r\ntest up /bin/sh -c \"exit 0\" ''");
  REQUIRE(list);
  CHECK(list->files.at("cfg") == "/etc/my app/a#1.cfg");
  CHECK(list->tests.at("up") == std::vector<std::string>{"/bin/sh", "-c", "exit 0", ""});
}

TEST_CASE("readiness list: a line that is not understood is an error with its number", "[execd]") {
  for (const char* line : {"fle b /b", "file b", "file b b", "file b /b /c", "file /b /b", "file a /b",
                           "test b /bin/ls | grep x", "test b '/bin/true"}) {
    CAPTURE(line);
    const auto list = parse_readiness_list(std::string{"file a /a\r\n"} + line);
    REQUIRE_FALSE(list);
    CHECK(list.error().what.starts_with("line 2: "));
  }
}

TEST_CASE("readiness list: no link is followed, and only root's list counts", "[execd]") {
  const test::TemporaryDirectory temporary;
  const auto folder = std::filesystem::canonical(temporary.path());
  std::ofstream{folder / "list"} << "file a /a\n";
  std::filesystem::create_symlink("list", folder / "link");
  std::filesystem::create_directory_symlink(".", folder / "here");
  CHECK(read_without_links(folder / "list") == "file a /a\n");
  for (const char* path : {"link", "here/list", "."})
    CHECK(read_without_links(folder / path).error().code == Errc::not_permitted);
  std::filesystem::permissions(folder / "list", std::filesystem::perms{0644});
  CHECK(read_readiness_list(folder / "list").has_value() == (geteuid() == 0));
  std::filesystem::permissions(folder / "list", std::filesystem::perms{0664});
  CHECK(read_readiness_list(folder / "list").error().code == Errc::not_permitted);
}

}  // namespace duet::execd
