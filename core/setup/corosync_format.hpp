// SPDX-License-Identifier: Apache-2.0
// Recognizes a corosync.conf that has valid syntax, but from which no cluster can be started.
#pragma once

#include <optional>
#include <string_view>

#include "core/setup/corosync_tree.hpp"

namespace duet::setup {

inline constexpr const char* init_advice = "duet init NAME PEER --token=CODE, with the code of 'duet token' on PEER";

/// Error invalid_config: the file has no option, or is written for corosync 1.
[[nodiscard]] Result<void> check_conf_format(const ConfEntry& conf);

/// `text` is a machine's corosync.conf, or absent if it has none. Errors: those of check_conf_format(); not_found
/// without a file, or with a ring on loopback like Debian's sample. A file with a syntax error counts as a cluster's.
[[nodiscard]] Result<void> check_in_cluster(std::string_view machine, std::optional<std::string_view> text);

}  // namespace duet::setup
