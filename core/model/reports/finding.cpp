// SPDX-License-Identifier: Apache-2.0
// See finding.hpp.
#include "core/model/reports/finding.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "core/model/reports/finding_codes.hpp"

namespace duet {

std::span<const CodeInfo> finding_codes() {
  static const std::vector<CodeInfo> table{
#define DUET_CODE(name, meaning) {Code::name, #name, meaning},
#include "core/model/reports/finding_codes.inc"
#undef DUET_CODE
  };
  return table;
}

std::string_view to_string(Code code) {
  return finding_codes()[static_cast<std::size_t>(code)].name;
}

Code code_named(std::string_view name) {
  const auto table = finding_codes();
  const auto found = std::ranges::find(table, name, &CodeInfo::name);
  return found == table.end() ? Code::other : found->code;
}

bool Finding::repeats(const Finding& other) const {
  if (code != other.code || subject != other.subject || node != other.node || part != other.part) return false;
  // A general code stands for many different faults.
  constexpr std::array general{Code::other, Code::config_invalid, Code::config_doubtful, Code::dlm_at_risk,
                               Code::alert_failing};
  return !std::ranges::contains(general, code) || text == other.text;
}

}  // namespace duet
