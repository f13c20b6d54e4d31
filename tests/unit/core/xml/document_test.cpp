// SPDX-License-Identifier: Apache-2.0
// How the XML reader treats prose documents and data documents.
#include "core/xml/document.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("xml: prose keeps its text, and data does not", "[xml]") {
  const char* text = "<a x='1 &amp; 2'>one <b>two</b> <![CDATA[<three>]]> &lt;</a>";
  CHECK(read_xml(text, XmlKind::prose).value().text == "one two <three> <");
  CHECK(read_xml(text, XmlKind::data).value().text.empty());
  CHECK(read_xml(text, XmlKind::data).value()["x"] == "1 & 2");
}

TEST_CASE("xml: only prose may name a DTD or use what it would define", "[xml]") {
  const char* text = GENERATE("<!DOCTYPE a SYSTEM 'a.dtd'><a>&nbsp;</a>", "<a><x:b/></a>");
  CHECK(read_xml(text, XmlKind::prose));
  CHECK_FALSE(read_xml(text, XmlKind::data));
}

TEST_CASE("xml: no document can declare an entity", "[xml]") {
  const std::string entity =
      GENERATE("<!ENTITY e 'x'>", "<!ENTITY e SYSTEM 'e.xml'>", "<!ENTITY % e SYSTEM 'e.dtd'>%e;");
  CHECK_FALSE(read_xml("<!DOCTYPE a [" + entity + "]><a/>", GENERATE(XmlKind::prose, XmlKind::data)));
}

}  // namespace duet
