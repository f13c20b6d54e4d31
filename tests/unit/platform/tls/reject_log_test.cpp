// SPDX-License-Identifier: Apache-2.0
// A flood of strangers is one line each second, and its size stands in the next one.
#include "platform/tls/reject_log.hpp"

#include <vector>

#include "tests/catch.hpp"

using namespace duet;
using namespace duet::tls;

TEST_CASE("reject log: one line for each kind and second, with the number of the others", "[tls]") {
  std::vector<std::string> lines;
  RejectLog log{[&](const std::string& line) { lines.push_back(line); }};
  const Instant start{10s};
  for (int i = 0; i < 1000; ++i) log.add(Reject::broken, "192.0.2.7:4711", "no TLS greeting", start + i * 1ms);
  REQUIRE(lines.size() == 1);
  CHECK(lines[0] == "connection from 192.0.2.7:4711 rejected: no TLS greeting");
  log.add(Reject::slow, "192.0.2.8:1", "late", start + 5ms);
  CHECK(lines.size() == 2);
  log.add(Reject::broken, "192.0.2.9:2", "no TLS greeting", start + 1s);
  REQUIRE(lines.size() == 3);
  CHECK(lines[2].find("999 similar messages") != std::string::npos);
}
