// SPDX-License-Identifier: Apache-2.0
// Names of units become parts of paths on the machine that is asked.
#include "core/codec/examination_wire.hpp"

#include "core/codec/node_codec.hpp"
#include "tests/unit/core/codec/exchange.hpp"

using namespace duet;

TEST_CASE("examination wire: a unit is named, no path", "[codec]") {
  const auto why = [](const std::string& unit) {
    const NodeRequest request{1, "", DescribeNode{{}, ExamineMachine{{unit}, {}}}};
    const auto decoded = decode_node_request(encode(request));
    return decoded ? std::string{} : decoded.error().why;
  };
  CHECK(why("haproxy.service").empty());
  CHECK(why("getty@tty1.service").empty());
  CHECK(why("dev-disk-by\\x2did.device").empty());
  for (const std::string unit : {"", "../../etc/passwd", "a/b.service", "..", "a b", "a\nb"}) {
    CAPTURE(unit);
    CHECK_THAT(why(unit), Catch::Contains("describe_node.examine.units[0]"));
  }
}

TEST_CASE("examination wire: a check brings no other variable into the environment of root", "[codec]") {
  const auto is_taken = [](const std::string& name) {
    const ExamineMachine wanted{{}, {}, {}, {TryCheck{{{"check-script", "alive"}, {name, "1"}}}}};
    return decode_node_request(encode(NodeRequest{1, "", DescribeNode{{}, wanted}})).has_value();
  };
  CHECK(is_taken("check-failures"));
  CHECK_FALSE(is_taken("PATH"));
}
