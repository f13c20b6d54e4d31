// SPDX-License-Identifier: Apache-2.0
// Location rules: the stored form of what was read reads the same.
#include "core/model/rule.hpp"
#include "tests/fuzz/fuzz.hpp"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto rule = duet::parse_rule(std::string{data, data + size});
  if (!rule) return 0;
  const auto again = duet::parse_rule(rule_text(*rule));
  DUET_INVARIANT(again && rule_text(*again) == rule_text(*rule));
  return 0;
}
