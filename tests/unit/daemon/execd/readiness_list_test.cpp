// SPDX-License-Identifier: Apache-2.0
// The node's list of tests and files.
#include <sys/stat.h>

#include <fstream>

#include "platform/listed/list.hpp"
#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"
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

TEST_CASE("readiness list: words that need a shell are refused unless they are quoted", "[execd]") {
  for (const std::string words :
       {"; b", "a;b", "a |b", "a&&b", "a &", "2>/dev/null", "$(b)", "\"$(b)\"", "`b`", "$HOME"}) {
    CAPTURE(words);
    CHECK_FALSE(parse_readiness_list("test a /bin/a " + words));
    CHECK(parse_readiness_list("test a /bin/a '" + words + "'"));
  }
  CHECK(parse_readiness_list("test a /bin/a http://a/?b=1&c=2 ^up$ -c \"test $(b) | c\"\nfile b /a;b"));
}

TEST_CASE("readiness list: root's links and directories are compared by content", "[execd]") {
  test::skip_unless_root();
  const std::filesystem::path top = "/run/duet-list-test-" + std::to_string(getpid());  // everyone may write to /tmp
  for (const char* name : {"", "live", "archive"}) mkdir((top / name).c_str(), 0755);
  std::ofstream{top / "archive/1"} << "old";
  std::filesystem::create_symlink("../archive/1", top / "live/key");
  CHECK(read_listed(top / "live/key") == "old");
  const std::string before = read_listed(top / "live").value_or("");
  std::ofstream{top / "live/.key.swp"} << "edited";
  CHECK(read_listed(top / "live") == before);
  std::ofstream{top / "archive/1"} << "new";
  CHECK(read_listed(top / "live").value_or(before) != before);
  for (const char* name : {"", "live", "archive"}) {
    chmod((top / name).c_str(), 0775);
    CHECK_FALSE(read_listed(top / "live/key"));
    CHECK_FALSE(read_listed(top / "live"));
    CHECK(read_listed(top / "archive/1") == "new");
    chmod((top / name).c_str(), 0755);
  }
  for (const char* target : {"loop", "."}) {
    std::filesystem::create_symlink(target, top / "live/loop");
    CHECK_FALSE(read_listed(top / "live"));
    std::filesystem::remove(top / "live/loop");
  }
  std::filesystem::remove_all(top);
}

}  // namespace duet::execd
