// SPDX-License-Identifier: Apache-2.0
// The file writer leaves the old file or the new one, and no draft.
#include "platform/process/write_file.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>

#include <thread>

#include "platform/process/read_file.hpp"
#include "tests/prerequisites.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::test::writing {

TEST_CASE("whole file: it gets its mode, and overwrites only if asked", "[process]") {
  const TemporaryDirectory directory;
  const std::string path = directory.file("a");
  REQUIRE_FALSE(write_whole_file(AT_FDCWD, path, "one", {.mode = 0664, .overwrite = false}));
  CHECK(std::filesystem::status(path).permissions() == std::filesystem::perms{0664});
  CHECK(write_whole_file(AT_FDCWD, path, "two", {.overwrite = false}).value() == EEXIST);
  CHECK(read_file(path) == "one");
  CHECK_FALSE(std::filesystem::exists(path + ".new"));
  REQUIRE_FALSE(write_whole_file(AT_FDCWD, path, "three", {}));
  CHECK(read_file(path) == "three");
}

TEST_CASE("whole file: a full disk leaves the old file", "[process]") {
  const TemporaryDirectory directory;
  const std::string path = directory.file("a");
  std::error_code error;
  std::string content;
  bool has_draft = true;
  bool is_mounted = false;
  std::thread{[&] {  // the small file system ends with the thread
    is_mounted = unshare(CLONE_NEWNS) == 0 && mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0 &&
                 mount("tmpfs", directory.path().c_str(), "tmpfs", 0, "size=256k") == 0;
    if (!is_mounted || write_whole_file(AT_FDCWD, path, "old", {})) return;
    error = write_whole_file(AT_FDCWD, path, std::string(1'000'000, 'x'), {});
    content = read_file(path).value_or("");
    has_draft = std::filesystem::exists(path + ".new");
  }}
      .join();
  skip_unless(is_mounted, "the right to mount");
  CHECK(error.value() == ENOSPC);
  CHECK(content == "old");
  CHECK_FALSE(has_draft);
}

}  // namespace duet::test::writing
