// SPDX-License-Identifier: Apache-2.0
// The file and the process titles of sbd.
#include "core/sbd/settings.hpp"

#include "tests/catch.hpp"

namespace duet::sbd {

TEST_CASE("sbd settings: the disks, of which the options win", "[sbd]") {
  using Paths = std::vector<std::string>;
  CHECK(daemon_settings("#SBD_DEVICE=/dev/x\nSBD_DEVICE=/dev/y\n SBD_DEVICE=\"/dev/a; \\\n/dev/b;\"\n").disks ==
        Paths{"/dev/a", "/dev/b"});
  CHECK(daemon_settings("SBD_DEVICE=/dev/a\nSBD_OPTS='-vd/dev/b -d /dev/c'").disks == Paths{"/dev/b", "/dev/c"});
  CHECK_THAT(daemon_settings("SBD_PACEMAKER=yes\n").fault, Catch::Contains("diskless"));
  CHECK_THAT(daemon_settings("SBD_DEVICE=/a;/b;/c;/d").fault, Catch::Contains("more than three"));
}

TEST_CASE("sbd settings: options that delay or prevent a reset", "[sbd]") {
  const auto with = [](const std::string& options) {
    return daemon_settings("SBD_DEVICE=/dev/a\nSBD_OPTS=" + options);
  };
  CHECK(with("\"-n ZT -R\"").fault.empty());
  CHECK_THAT(with("-vZZ").fault, Catch::Contains("-Z"));
  CHECK_THAT(with("-T").fault, Catch::Contains("-T"));
  CHECK(with("\"-I 30\"").io_s == 30);
}

TEST_CASE("sbd settings: only the watcher of a disk has a slot", "[sbd]") {
  CHECK(parse_watcher("sbd: watcher: /dev/a - slot: 12 - uuid: x") == Watcher{"/dev/a", 12});
  CHECK_FALSE(parse_watcher("sbd: watcher: Pacemaker"));
  CHECK_FALSE(parse_watcher("sbd: watcher: /dev/a - slot: "));
}

}  // namespace duet::sbd
