// SPDX-License-Identifier: Apache-2.0
// The margin of msgwait for a watchdog that resets at its second expiry.
#include "core/sbd/margin.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/sbd/samples.hpp"

namespace duet::sbd {

TEST_CASE("sbd margin: the default is the shortest msgwait that lacks nothing", "[sbd]") {
  const auto [watchdog_s, loop_s, msgwait_s] =
      GENERATE(table<unsigned, unsigned, unsigned>({{5U, 1U, 15U}, {10U, 1U, 25U}, {15U, 4U, 38U}}));
  CHECK(default_msgwait(watchdog_s, loop_s) == msgwait_s);
  SbdReport report{.reset_s = longest_reset(watchdog_s, loop_s)};
  report.disks.push_back({.path = "/dev/a", .uuid = "A", .watchdog_s = watchdog_s, .msgwait_s = msgwait_s});
  CHECK(missing_margin(report) == 0s);
  --report.disks[0].msgwait_s;
  CHECK(missing_margin(report) == 1s);
}

TEST_CASE("sbd margin: each disk that was read counts, and so does the daemon's I/O timeout", "[sbd]") {
  SbdReport report = test::healthy_sbd("server1");
  report.disks[0].msgwait_s = report.disks[1].msgwait_s = 15;
  CHECK(missing_margin(report) == 5s);
  report.disks[2] = {"/dev/c", "cannot be read"};
  CHECK(missing_margin(report) == 0s);
  report.reset_s = longest_reset(5, 1, 6);
  CHECK(missing_margin(report) == 3s);
}

}  // namespace duet::sbd
