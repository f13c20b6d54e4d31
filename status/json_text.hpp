// SPDX-License-Identifier: Apache-2.0
// JSON as every command prints it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace duet::cli {

/// `indent` blanks a level, or -1 for a single line; a line feed at the end. Bytes that are not UTF-8 are replaced:
/// names and output of agents are foreign.
[[nodiscard]] std::string json_text(const nlohmann::ordered_json& json, int indent = 2);

}  // namespace duet::cli
