// SPDX-License-Identifier: Apache-2.0
// Who may talk to corosync: files in its own language, and only for accounts that it knows.
#include <unistd.h>

#include <filesystem>

#include "cli/shell/access_files.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

struct Directory {
  std::string path = "/tmp/duet-uidgid-" + std::to_string(::getpid());
  Directory() { std::filesystem::create_directory(path); }
  Directory(const Directory&) = delete;
  Directory& operator=(const Directory&) = delete;
  ~Directory() { std::filesystem::remove_all(path); }
};

}  // namespace

TEST_CASE("uidgid: what is added is listed, in the form that corosync reads", "[cli][uidgid]") {
  const Directory directory;
  CHECK(access_files(directory.path).empty());
  const CorosyncAccess root{"root", "root"};
  const auto path = add_access(directory.path, root);
  REQUIRE(path);
  CHECK(read_file(*path)->starts_with("uidgid {\n    uid: root\n    gid: root\n}\n"));
  REQUIRE(add_access(directory.path, {"", "1000"}));
  const auto files = access_files(directory.path);
  REQUIRE(files.size() == 2);
  CHECK(files[0].access == CorosyncAccess{"", "1000"});
  CHECK(files[1].access == root);
  CHECK_FALSE(add_access(directory.path, {"nosuchuser", ""}));
  CHECK(access_files(directory.path).size() == 2);
}

TEST_CASE("uidgid: wrong words, and who may", "[cli][uidgid]") {
  FakeDaemon daemon;
  CHECK(duet(daemon, "cluster uidgid add user=me").code == 64);
  CHECK(duet(daemon, "cluster uidgid add uid=../me").code == 64);
  CHECK(duet(daemon, "cluster uidgid add uid=nobody-here").code == 77);
  CHECK(duet(daemon, "cluster uidgid delete uid=nobody-here").code == 105);
}

}  // namespace duet::cli::test
