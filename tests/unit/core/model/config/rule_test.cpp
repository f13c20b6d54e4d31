// SPDX-License-Identifier: Apache-2.0
// The expressions of location rules.
#include "core/model/config/rule.hpp"

#include <map>

#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("rule: what an expression says of a node", "[model]") {
  const std::map<std::string_view, std::string> node{{"n", "10"}, {"v", "1.10"}, {"s", "a b"}};
  const auto [text, expected] = GENERATE(table<std::string, bool>({{"n gt 9", true},
                                                                   {"n gt string 9", false},
                                                                   {"n eq 010", false},
                                                                   {"n eq integer 010", true},
                                                                   {"n gt 9GB", true},
                                                                   {"v eq integer 1.9", true},
                                                                   {"n eq number 10.0x", true},
                                                                   {"v gt 1.9", false},
                                                                   {"v gt version 1.9", true},
                                                                   {"s eq \"a b\"", true},
                                                                   {"missing lt 1", false},
                                                                   {"missing ne 1", true},
                                                                   {"n lt 1 or not_defined missing", true},
                                                                   {"defined n or defined v and defined x", false},
                                                                   {"defined n or (defined v and defined x)", true}}));
  CAPTURE(text);
  const auto rule = parse_rule(text);
  REQUIRE(rule);
  CHECK(holds(*rule, [&](std::string_view name) {
          return node.contains(name) ? std::optional{node.at(name)} : std::nullopt;
        }) == expected);
  CHECK(parse_rule(rule_text(*rule)).value() == *rule);
}

TEST_CASE("rule: what is no expression is refused", "[model]") {
  const std::string text = GENERATE(as<std::string>{}, "", "n", "n lt", "n is 1", "defined n or", "(defined n",
                                    "defined n)", "n eq \"open", "date gt 2030-01-01", std::string(10'000, '('));
  CAPTURE(text);
  CHECK_FALSE(parse_rule(text));
}

}  // namespace duet::test
