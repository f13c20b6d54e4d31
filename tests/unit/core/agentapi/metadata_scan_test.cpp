// SPDX-License-Identifier: Apache-2.0
// The scanner of agents' metadata.
#include "core/agentapi/metadata_scan.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("metadata scan: opening tags count; comments, text and a cut-off end do not", "[agentapi]") {
  const auto elements =
      scan_metadata("<a x = '1' y=\"<2>\"><!-- <b/> --><![CDATA[<c/>]]>text</a><action name='start'/><d z=");
  REQUIRE(elements.size() == 3);
  CHECK(elements[0].attributes == std::map<std::string, std::string>{{"x", "1"}, {"y", "<2>"}});
  CHECK(elements[1].name == "action");
  CHECK(elements[2].attributes.empty());
}

}  // namespace duet
