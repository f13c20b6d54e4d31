// SPDX-License-Identifier: Apache-2.0
// Asks this node's duetd which secrets its configurations refer to. duet-admind cannot, because it is only a reader.
#pragma once

#include <optional>

#include "core/agentapi/kept_secrets.hpp"
#include "daemon/execd/common/settings.hpp"

namespace duet::execd {

/// Blocks for at most 5 s. Nothing if duetd does not answer, or has no configuration. Of a history that takes longer,
/// the oldest commits are missing.
[[nodiscard]] std::optional<SecretUse> secrets_in_use(const Settings& settings, bool with_history);

}  // namespace duet::execd
