// SPDX-License-Identifier: Apache-2.0
// Parses JSON that a user may have written or edited.
#pragma once

#include <nlohmann/json.hpp>
#include <string_view>

#include "cli/words/failure.hpp"

namespace duet::cli {

/// A number that is not an integer becomes a string with its spelling, so that 1.10 stays 1.10. Error 65: a syntax
/// error, with line and column but without the text there, which may be a secret; a key twice in one object.
[[nodiscard]] Outcome<nlohmann::json> parse_json_input(std::string_view text);

}  // namespace duet::cli
