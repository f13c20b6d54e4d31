// SPDX-License-Identifier: Apache-2.0
// Commits as JSON, without the configurations, and what differs between them.
#pragma once

#include <string>

#include "cli/formats/config_text.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// Schema duet.history/1.
[[nodiscard]] std::string history_json(const HistoryReply& history);
/// Schema duet.commit/1: one of them, with what it changed.
[[nodiscard]] std::string commit_json(const HistoryItem& commit, const CommandDifference& difference);
/// Schema duet.diff/1.
[[nodiscard]] std::string difference_json(const CommandDifference& difference);

}  // namespace duet::cli
