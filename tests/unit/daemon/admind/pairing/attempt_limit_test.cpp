// SPDX-License-Identifier: Apache-2.0
// Nobody can try passwords without end.
#include "daemon/admind/pairing/attempt_limit.hpp"

#include "tests/catch.hpp"

using namespace duet;
using admind::AttemptLimit;

namespace {

constexpr Instant start{Duration{1h}};

}  // namespace

TEST_CASE("attempt limit: five wrong passwords in a minute from one address, others are still asked", "[admind]") {
  AttemptLimit limit;
  for (int i = 0; i < 5; ++i) CHECK(limit.begin("192.0.2.1", start + i * 1s));
  const auto refused = limit.begin("192.0.2.1", start + 10s);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().code == Errc::busy);
  CHECK(limit.begin("192.0.2.2", start + 10s));
  CHECK(limit.begin("192.0.2.1", start + 60s));
}

TEST_CASE("attempt limit: twenty in a minute from all addresses together", "[admind]") {
  AttemptLimit limit;
  for (int i = 0; i < 20; ++i) CHECK(limit.begin("192.0.2." + std::to_string(i), start));
  CHECK_FALSE(limit.begin("192.0.2.99", start));
}

TEST_CASE("attempt limit: right passwords do not count", "[admind]") {
  AttemptLimit limit;
  for (int i = 0; i < 50; ++i) {
    CHECK(limit.begin("192.0.2.1", start));
    limit.succeeded("192.0.2.1");
  }
}
