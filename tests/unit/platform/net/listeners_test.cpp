// SPDX-License-Identifier: Apache-2.0
// Which listening sockets exclude each other.
#include "platform/net/listeners.hpp"

#include "tests/catch.hpp"

namespace duet::net {

TEST_CASE("listeners: endpoints collide on one port if one address covers the other", "[net]") {
  CHECK(endpoints_collide("0.0.0.0:80", "127.0.0.1:80"));
  CHECK(endpoints_collide("192.0.2.7:80", "*:80"));
  CHECK(endpoints_collide("[::1]:80", "[::]:80"));
  CHECK_FALSE(endpoints_collide("0.0.0.0:80", "0.0.0.0:8080"));
  CHECK_FALSE(endpoints_collide("0.0.0.0:80", "[::]:80"));
  CHECK_FALSE(endpoints_collide("192.0.2.7:80", "127.0.0.1:80"));
  CHECK_FALSE(endpoints_collide("nonsense", "nonsense"));
}

}  // namespace duet::net
