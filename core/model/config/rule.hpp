// SPDX-License-Identifier: Apache-2.0
// The expressions of location rules, in the syntax of pcs: `pingd lt 1 or not_defined pingd`.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet {

struct Rule {
  enum class Kind : std::uint8_t { all, any, defined, not_defined, eq, ne, lt, lte, gt, gte };
  Kind kind{};
  std::vector<Rule> parts = {};  ///< the operands of `all` and `any`: at least two
  std::string attribute = {};    ///< the attribute that the other kinds test
  std::string type = {};         ///< of a comparison: string, integer, number, version, or empty for the default
  std::string value = {};
  friend bool operator==(const Rule&, const Rule&) = default;
};

/// `and` and `or` bind equally, from the left, as in pcs. Words with blanks or parentheses are in double quotes.
[[nodiscard]] Result<Rule> parse_rule(std::string_view text);
/// The form that is stored; parse_rule() reads it back.
[[nodiscard]] std::string rule_text(const Rule& rule);
/// "and", "not_defined", "lte".
[[nodiscard]] std::string_view to_string(Rule::Kind kind);
/// One word of an expression, quoted if it has to be.
[[nodiscard]] std::string rule_word(std::string_view word);

using AttributeLookup = std::function<std::optional<std::string>(std::string_view name)>;
/// A missing attribute makes `ne` and `not_defined` true, and every other condition false.
[[nodiscard]] bool holds(const Rule& rule, const AttributeLookup& attribute);

}  // namespace duet
