// SPDX-License-Identifier: Apache-2.0
// Refuses a file that no cluster could hold, before time and memory are spent on it.
#pragma once

#include <string>
#include <string_view>

#include "cli/words/failure.hpp"
#include "core/model/config/config.hpp"

namespace duet::cli {

/// One pass in constant memory; the syntax is left to the parser.
/// Errors: 64 beyond a limit of configurations, as when the cluster refuses it; 65 beyond a limit of files.
[[nodiscard]] Outcome<void> check_json_size(std::string_view text);

/// Error 64: too many objects of a kind, or too many bytes. Call before planning a change, which takes quadratic time.
[[nodiscard]] Outcome<void> check_config_size(const ClusterConfig& config, std::size_t encoded_bytes);

[[nodiscard]] std::string size_limits_advice();

}  // namespace duet::cli
