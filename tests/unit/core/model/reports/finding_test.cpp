// SPDX-License-Identifier: Apache-2.0
// The codes of findings, and when two findings are the same.
#include "core/model/reports/finding_codes.hpp"
#include "tests/catch.hpp"

namespace duet {

TEST_CASE("finding: a code is found by its name", "[model]") {
  for (const CodeInfo& info : finding_codes()) CHECK(code_named(to_string(info.code)) == info.code);
  CHECK(to_string(Code::node_offline) == "node_offline");
  CHECK(code_named("of_a_later_version") == Code::other);
}

TEST_CASE("finding: the words count only for a general code", "[model]") {
  const Finding one{.code = Code::value_invalid, .subject = "db", .text = "one"};
  CHECK(one.repeats({.code = one.code, .subject = "db", .text = "two"}));
  CHECK_FALSE(one.repeats({.code = one.code, .subject = "mariadb", .text = "one"}));
  CHECK_FALSE(one.repeats({.code = one.code, .subject = "db", .node = "a", .text = "one"}));
  CHECK_FALSE(one.repeats({.code = one.code, .subject = "db", .text = "one", .part = "priority"}));
  CHECK(Finding{.text = "one"}.repeats({.text = "one"}));
  CHECK_FALSE(Finding{.text = "one"}.repeats({.text = "two"}));
}

}  // namespace duet
