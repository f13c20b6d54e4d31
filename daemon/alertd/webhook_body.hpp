// SPDX-License-Identifier: Apache-2.0
// The payloads of webhooks, by their option `format`.
#pragma once

#include <string>

#include "daemon/alertd/notification.hpp"

namespace duet::alertd {

[[nodiscard]] std::string webhook_body(const AlertDestination& to, const Notification& notification,
                                       const Origin& origin);

}  // namespace duet::alertd
