// SPDX-License-Identifier: Apache-2.0
// The thresholds; real file systems are filled in tests/e2e/daemons/test_fitness.py.
#include "daemon/duetd/disk_watch.hpp"

#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("disk watch: the warning comes before the space runs out, at any size", "[duetd]") {
  const auto verdict = [](std::uint64_t total_mib, std::uint64_t free_mib, std::uint64_t free_inodes) {
    struct statvfs space {};
    space.f_frsize = 1U << 20U;
    space.f_blocks = total_mib;
    space.f_bavail = free_mib;
    space.f_files = total_mib * 100;
    space.f_favail = free_inodes;
    const auto found = judge_space(Ability::start, "/run", space);
    return found ? impairment_text("a", *found) : "";
  };
  CHECK(verdict(100, 10, 1000).empty());
  CHECK(verdict(1'000'000, 256, 1000).empty());
  CHECK(verdict(0, 0, 0).empty());
  CHECK(verdict(100, 9, 1000) == "a may soon be unable to start resources: /run is almost full");
  CHECK(verdict(100, 50, 999) == "a may soon be unable to start resources: /run has few free inodes");
  CHECK(verdict(100, 0, 1000) == "a cannot start resources: /run is full");
  CHECK(verdict(100, 9, 0) == "a cannot start resources: /run has no free inodes");
}

}  // namespace duet::test
