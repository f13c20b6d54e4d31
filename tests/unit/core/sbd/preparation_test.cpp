// SPDX-License-Identifier: Apache-2.0
// What may be written to the disks and to the settings of sbd.
#include "core/sbd/preparation.hpp"

#include "tests/catch.hpp"

namespace duet::sbd {

TEST_CASE("sbd preparation: msgwait must exceed the longest reset", "[sbd]") {
  CHECK(check_timeouts(5, 1, 10));
  CHECK_FALSE(check_timeouts(5, 1, 9));
  CHECK_FALSE(check_timeouts(3, 1, 6));
  CHECK_FALSE(check_timeouts(5, 5, 60));
  CHECK_THAT(check_timeouts(5, 1, 9).error().fix, Catch::EndsWith("msgwait-timeout=15"));
}

TEST_CASE("sbd preparation: only known variables with plain values", "[sbd]") {
  const auto accepts = [](const char* name, const char* value) {
    Attributes variables{{"SBD_DEVICE", "/dev/disk/by-path/ip-192.0.2.1:3260-lun-1;/dev/b"}};
    variables[name] = value;
    return check_variables(variables).has_value();
  };
  CHECK(accepts("SBD_TIMEOUT_ACTION", "noflush,off"));
  CHECK(accepts("SBD_WATCHDOG_DEV", "/dev/watchdog1"));
  CHECK(accepts("SBD_OPTS", "-n server1"));
  CHECK_FALSE(accepts("SBD_TIMEOUT_ACTION", "off,reboot"));
  CHECK_FALSE(accepts("SBD_WATCHDOG_DEV", "/dev/null"));
  CHECK_FALSE(accepts("SBD_OPTS", "-n server1 -c"));
  CHECK_FALSE(accepts("LD_PRELOAD", "x"));
  for (const char* disks : {"", ";", "/etc/passwd", "/dev/a\"\nX=1", "/dev/a,b", "/dev/a;/dev/b;/dev/c;/dev/d"}) {
    CAPTURE(disks);
    CHECK_FALSE(accepts("SBD_DEVICE", disks));
  }
}

TEST_CASE("sbd preparation: other lines stay, and a repetition changes nothing", "[sbd]") {
  const Attributes variables{{"SBD_DEVICE", "/dev/a"}};
  const std::string text = with_variables("#SBD_DEVICE=\nSBD_DEVICE=/dev/x\n\nSBD_PACEMAKER=yes", variables);
  CHECK(text == "#SBD_DEVICE=\n\nSBD_PACEMAKER=yes\nSBD_DEVICE=\"/dev/a\"\n");
  CHECK(with_variables(text, variables) == text);
}

TEST_CASE("sbd preparation: the start delay must fit into the unit's start timeout", "[sbd]") {
  for (const char* value : {"", "no", "0", "85", "junk"}) {
    CAPTURE(value);
    CHECK(check_start_delay(value, 120, 90s));
  }
  for (const char* value : {"86", "2min", "yes", "1"}) {
    CAPTURE(value);
    CHECK_FALSE(check_start_delay(value, 120, 90s));
    CHECK(check_start_delay(value, 120, 125s));
  }
  CHECK(check_start_delay("no", 15, 1s));
  CHECK_THAT(check_start_delay("yes", 120, 90s).error().fix, Catch::Contains("TimeoutStartSec=125"));
}

}  // namespace duet::sbd
