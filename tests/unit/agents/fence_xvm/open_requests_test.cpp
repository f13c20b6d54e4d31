// SPDX-License-Identifier: Apache-2.0
// Which hosts must prove that they no longer have requests of earlier agents queued.
#include "agents/fence_xvm/open_requests.hpp"

#include "tests/catch.hpp"

namespace duet::xvm {

TEST_CASE("open requests: a power request stays open at each host that has not come to it", "[fence_xvm][S8][HM18]") {
  const net::IpAddress quick = *net::parse_address("10.0.0.1");
  const net::IpAddress stalled = *net::parse_address("10.0.0.2");
  OpenRequests port;
  CHECK_FALSE(port.begin(true, Instant{1s}).must_catch_up(stalled));
  port.caught_up(quick);
  port.answered();
  const OpenRequests later = port.begin(GENERATE(true, false), Instant{24h});
  CHECK(later.must_catch_up(stalled));
  CHECK_FALSE(later.must_catch_up(quick));
}

TEST_CASE("open requests: the answer to a stale query must not pass for a power-off", "[fence_xvm][S8][HM17]") {
  const net::IpAddress host = *net::parse_address("10.0.0.1");
  OpenRequests port;
  CHECK_FALSE(port.begin(false, Instant{1s}).last_is_unanswered());
  CHECK(OpenRequests{port}.begin(true, Instant{24h}).must_catch_up(host));
  CHECK_FALSE(port.begin(false, Instant{2s}).must_catch_up(host));
  port.answered();
  CHECK(OpenRequests{port}.begin(true, Instant{61s}).must_catch_up(host));
  CHECK_FALSE(port.begin(true, Instant{62s}).must_catch_up(host));
}

}  // namespace duet::xvm
