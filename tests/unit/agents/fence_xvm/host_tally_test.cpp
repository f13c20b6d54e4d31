// SPDX-License-Identifier: Apache-2.0
// A host's unanswered connection is settled only by an answer from the same host.
#include "agents/fence_xvm/host_tally.hpp"

#include "tests/catch.hpp"

namespace duet::xvm {

TEST_CASE("host tally: only its own answer speaks for a host", "[fence_xvm][HM13]") {
  using Kind = SessionEnd::Kind;
  const auto stays_open = [](const char* host, const char* called, Kind kind, Duration at) {
    HostTally tally;
    tally.add({*net::parse_address("10.0.0.1"), *net::parse_address("10.0.0.9"), Kind::answered, {}, Instant{1s}});
    tally.add({*net::parse_address(host), *net::parse_address(called), kind, {}, Instant{at}});
    return tally.unanswered() != nullptr;
  };
  CHECK(stays_open("10.0.0.2", "10.0.0.9", Kind::closed, 0s));
  CHECK(stays_open("10.1.0.2", "10.1.0.9", Kind::closed, 2s));
  CHECK(stays_open("10.1.0.2", "10.1.0.9", Kind::silent, 1s));
  CHECK_FALSE(stays_open("10.0.0.1", "10.0.0.9", Kind::closed, 0s));
  CHECK_FALSE(stays_open("10.1.0.1", "10.1.0.9", Kind::closed, 0s));  // the same host on a second network
}

}  // namespace duet::xvm
