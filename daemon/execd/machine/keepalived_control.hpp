// SPDX-License-Identifier: Apache-2.0
// Ends keepalived and starts it again while its addresses stay in use (duet-keepalived(7)).
#pragma once

#include "core/message/machine.hpp"
#include "daemon/execd/common/settings.hpp"

namespace duet::execd {

/// It waits for systemd and for keepalived's election, so it is not for a main loop's thread.
[[nodiscard]] Result<FileState> control_keepalived(const Settings& settings, const ControlKeepalived& order);

}  // namespace duet::execd
