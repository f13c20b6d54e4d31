// SPDX-License-Identifier: Apache-2.0
// The codes of findings, made from the table in finding_codes.inc.
#pragma once

#include <span>

#include "core/model/reports/finding.hpp"

namespace duet {

/// The numbers are neither stored nor sent.
enum class Code : std::uint16_t {
#define DUET_CODE(name, meaning) name,
#include "core/model/reports/finding_codes.inc"
#undef DUET_CODE
};
static_assert(Code{} == Code::other);

struct CodeInfo {
  Code code;
  std::string_view name;
  std::string_view meaning;
};
[[nodiscard]] std::span<const CodeInfo> finding_codes();

}  // namespace duet
