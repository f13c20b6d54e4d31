// SPDX-License-Identifier: Apache-2.0
// The record of a temporary stop.
#include "core/model/config/temporary_stop.hpp"

#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("temporary stop: a record is read back, and other text is no record", "[model]") {
  const StopOwner owner{NodeId{4}, "0b5c11aa", 4711, "Promoted"};
  ClusterConfig config;
  config.groups = {{"web", {}, {{temporary_stop_name, owner.text()}}}};
  CHECK(temporary_stops(config) == std::vector{std::pair{ObjectId{"web"}, owner}});
  for (const char* text : {"", "yes", "4:0b5c:4711", "x:0b5c:4711:", "4:0b5c:0:", "4:0b5c:99999999999:"}) {
    config.groups.front().meta[temporary_stop_name] = text;
    CHECK(temporary_stops(config).empty());
  }
}

}  // namespace duet::test
