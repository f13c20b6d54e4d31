// SPDX-License-Identifier: Apache-2.0
// Tries a service check apart from the resource's own checker: before a change of it, and in a roll-out.
#pragma once

#include "core/model/options/service_check.hpp"

namespace duet::execd {

/// Blocks until an attempt has passed that began after `length`, at most for `limit`. It asks more often than the
/// resource's own check, so that a roll-out has its old file back before that counts a failure.
/// Error invalid_config: the check fails; not_found: it cannot run; timeout: no attempt has ended.
[[nodiscard]] Result<void> attempt_check(Attributes settings, Duration length, Duration limit);

}  // namespace duet::execd
