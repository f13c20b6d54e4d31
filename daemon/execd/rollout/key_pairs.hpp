// SPDX-License-Identifier: Apache-2.0
// Finds a roll-out that would part a certificate from its key. Apache's test reads neither, and its reload then ends
// it.
#pragma once

#include <string>
#include <vector>

#include "core/message/planned_work.hpp"
#include "platform/listed/list.hpp"

namespace duet::execd {

/// The other half of a pair is looked for in the listed files, beside the new ones, and in the distribution's
/// directories below `etc_directory`. Only unencrypted PEM is understood. Blocks.
[[nodiscard]] Result<void> check_key_pairs(const ReadinessList& list, const std::vector<ListedContent>& files,
                                           const std::string& etc_directory);

}  // namespace duet::execd
