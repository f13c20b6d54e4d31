// SPDX-License-Identifier: Apache-2.0
// Characters that look like blanks, quotes and hyphens.
#include "core/base/look_alikes.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("look-alikes: they are named or replaced, and other text stays", "[base]") {
  CHECK(name_look_alikes("\u201Cm\u00FCde\u00A0\xE2") == "<curly quote>m\u00FCde<non-breaking space>\xE2");
  CHECK(replace_look_alikes("\u201Ca\u00A0\u2013b\u200B\u2019") == "\"a -b'");
}

TEST_CASE("look-alikes: a remark is about one line", "[base]") {
  const std::string text = "\uFEFFone\ntwo\u00A0\u201C\nthree";
  CHECK(look_alike_remark(text, 2) == "; the line has a non-breaking space");
  for (const std::size_t line : {0U, 1U, 3U, 4U}) CHECK(look_alike_remark(text, line).empty());
}

}  // namespace duet
