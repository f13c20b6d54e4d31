// SPDX-License-Identifier: Apache-2.0
// Which stops follow their unit, and for how long.
#include "core/model/options/stop_time.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("stop time: only a stop timeout that the user has named is a limit for a unit", "[model]") {
  const auto follows = [](const char* standard, std::optional<Duration> timeout) {
    Primitive primitive;
    primitive.agent = {standard, "", "queue"};
    if (timeout) primitive.operations.emplace_back().action = "stop";
    if (timeout) primitive.operations.back().timeout = timeout;
    return stop_follows_unit(primitive);
  };
  for (const char* standard : {"systemd", "service"}) {
    CHECK(follows(standard, std::nullopt));
    CHECK(follows(standard, 100s));
    CHECK_FALSE(follows(standard, 15s));
    CHECK_FALSE(follows(standard, 101s));
  }
  CHECK(follows("lsb", 15s));
  CHECK_FALSE(follows("lsb", 100s));
  CHECK_FALSE(follows("ocf", std::nullopt));
}

TEST_CASE("stop time: the cap shortens neither the unit's own time nor the configured one", "[model]") {
  CHECK(unit_stop_limit(20s, 0s) == 15min);
  CHECK(unit_stop_limit(20s, 1h) == 3h + 20s);
  CHECK(unit_stop_limit(1h, 90s) == 1h);
}

}  // namespace duet
