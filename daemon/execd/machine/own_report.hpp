// SPDX-License-Identifier: Apache-2.0
// This node's part of a `duet report` that was asked for on the other node.
#pragma once

#include "core/base/result.hpp"
#include "core/message/machine.hpp"
#include "daemon/execd/common/settings.hpp"

namespace duet::execd {

/// The command line makes the report and hides the secrets, so none leaves the node. Blocks for up to two minutes.
[[nodiscard]] Result<FileState> read_own_report(const ReadReport& order, const Settings& settings);

}  // namespace duet::execd
