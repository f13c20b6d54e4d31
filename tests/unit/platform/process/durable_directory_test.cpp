// SPDX-License-Identifier: Apache-2.0
// Files that are replaced whole, and directories that are not entered through a link.
#include "platform/process/durable_directory.hpp"

#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>

#include "tests/catch.hpp"

namespace duet {

namespace {

namespace fs = std::filesystem;

struct Base {
  explicit Base(const std::string& below = "/tmp") : path{below + "/duet-durable-XXXXXX"} {
    REQUIRE(mkdtemp(path.data()) != nullptr);
  }
  Base(const Base&) = delete;
  Base& operator=(const Base&) = delete;
  ~Base() { fs::remove_all(path); }
  std::string path;
};

}  // namespace

TEST_CASE("durable directory: writes, replaces, keeps and removes", "[process]") {
  const Base base;
  const auto directory = DurableDirectory::make(base.path, "own", 0700);
  REQUIRE(directory);
  REQUIRE(directory->write("a", "one", 0640));
  REQUIRE(directory->keep("a", "before"));
  REQUIRE(directory->write("a", "two", 0600));
  CHECK(directory->read("a", 100) == "two");
  CHECK(directory->read("before", 100) == "one");
  CHECK(fs::status(base.path + "/own/before").permissions() == static_cast<fs::perms>(0640));
  CHECK_FALSE(directory->has("a.new"));
  CHECK(directory->read("a", 2).error().code == Errc::limit);
  REQUIRE(directory->remove("a"));
  REQUIRE(directory->remove("a"));
  CHECK(directory->read("a", 100).error().code == Errc::not_found);
  REQUIRE(directory->keep("a", "before"));  // there is nothing any more, so what was kept stays
  CHECK(directory->read("before", 100) == "one");
}

TEST_CASE("durable directory: a write that fails leaves the old file", "[process]") {
  const Base base;
  const auto directory = DurableDirectory::open(base.path, ".");
  REQUIRE(directory);
  REQUIRE(directory->write("a", "one", 0600));
  fs::create_directory(base.path + "/a.new");  // in the way
  const auto written = directory->write("a", "two", 0600);
  REQUIRE_FALSE(written);
  CHECK(written.error().code == Errc::storage);
  CHECK(directory->read("a", 100) == "one");
}

TEST_CASE("durable directory: neither links nor directories that others may write in", "[process]") {
  const Base base;
  fs::create_directory(base.path + "/real");
  fs::create_directory_symlink("real", base.path + "/link");
  CHECK(DurableDirectory::open(base.path, "real"));
  CHECK(DurableDirectory::open(base.path, "link").error().code == Errc::not_permitted);
  CHECK(DurableDirectory::make(base.path, "link", 0700).error().code == Errc::not_permitted);
  CHECK(DurableDirectory::open(base.path, "none").error().code == Errc::not_found);
  CHECK_FALSE(DurableDirectory::open(base.path, "../" + base.path.substr(5)));
  fs::permissions(base.path + "/real", static_cast<fs::perms>(0777));
  CHECK(DurableDirectory::open(base.path, "real").error().code == Errc::not_permitted);
}

TEST_CASE("durable directory: moves all that is in it, also to another file system", "[process]") {
  const Base base;
  const Base other{GENERATE("/tmp", "/dev/shm")};
  const auto from = DurableDirectory::make(base.path, "from", 0700);
  const auto to = DurableDirectory::make(other.path, "to", 0700);
  REQUIRE(from);
  REQUIRE(to);
  REQUIRE(from->write("a", "one", 0600));
  REQUIRE(from->write("b", "two", 0600));
  REQUIRE(from->move_all(*to));
  CHECK(fs::is_empty(base.path + "/from"));
  CHECK(to->read("b", 100) == "two");
}

}  // namespace duet
