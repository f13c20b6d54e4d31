// SPDX-License-Identifier: Apache-2.0
// Selecting and removing elements.
#include "core/xml/xpath.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("xpath: matches are elements, with their attributes in the original order", "[xml]") {
  const char* text = "<a><b z='1' y='2'/><c><c/></c></a>";
  CHECK(xml_matches(text, "//b/@*").value() == std::vector<std::string>{"<b z=\"1\" y=\"2\"/>\n"});
  CHECK(xml_matches(text, "//d").value().empty());
  CHECK(xml_without(text, "//b | //c").value() == "<a/>\n");
  for (const char* path : {"//[", "count(//b)", ""}) CHECK_FALSE(xml_matches(text, path));
}

}  // namespace duet
