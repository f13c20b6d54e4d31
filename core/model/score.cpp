// SPDX-License-Identifier: Apache-2.0
// Text form of scores.
#include "core/model/score.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet {

Result<Score> Score::parse(std::string_view text) {
  if (same_word(text, "INFINITY") || same_word(text, "+INFINITY")) return infinity();
  if (same_word(text, "-INFINITY")) return minus_infinity();
  std::string_view digits = text;
  if (digits.size() > 1 && digits.front() == '+' && digits[1] != '-') digits.remove_prefix(1);
  const auto number = parse_number<std::int64_t>(digits);
  if (!number) {
    return fail(Errc::invalid_argument, formatted("'{}' is not a score", escape_line(text, 80)), {},
                "a whole number, INFINITY or -INFINITY");
  }
  return Score{*number};
}

std::string Score::text() const {
  if (is_infinity()) return "INFINITY";
  if (is_minus_infinity()) return "-INFINITY";
  return std::to_string(value_);
}

}  // namespace duet
