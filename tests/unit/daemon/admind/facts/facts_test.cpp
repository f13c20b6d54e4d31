// SPDX-License-Identifier: Apache-2.0
// Names of machines with and without their domain.
#include "daemon/admind/facts/facts.hpp"

#include "tests/catch.hpp"

using duet::admind::same_host;

TEST_CASE("facts: a host is the same with and without its domain, and no other one", "[admind]") {
  CHECK(same_host("server1", "server1"));
  CHECK(same_host("server1", "Server1.example.org"));
  CHECK(same_host("server1.example.org", "server1"));
  CHECK_FALSE(same_host("server1", "server11"));
  CHECK_FALSE(same_host("server1.example.org", "server1.example.com"));
  CHECK_FALSE(same_host("", "server1"));
}
