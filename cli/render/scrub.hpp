// SPDX-License-Identifier: Apache-2.0
// Takes secrets out of text that leaves the machine.
#pragma once

#include <string>
#include <string_view>

#include "cli/render/private_values.hpp"

namespace duet::cli {

/// Puts "<hidden>" in place of the private values, and of every value behind the name of a secret (passwd=..., key:
/// ...): programs may have logged what no configuration has.
[[nodiscard]] std::string scrub(std::string_view text, const ValueMask& mask);

/// Scrubs only the strings of a JSON document, so that it stays one. Any other text is scrubbed as a whole.
[[nodiscard]] std::string scrub_json(std::string_view text, const ValueMask& mask);

}  // namespace duet::cli
