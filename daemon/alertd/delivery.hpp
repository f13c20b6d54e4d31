// SPDX-License-Identifier: Apache-2.0
// One attempt to deliver one notification: through duet-alert-runner to an agent, or through duet-webhook.
#pragma once

#include <functional>
#include <memory>

#include "daemon/alertd/outbox.hpp"
#include "daemon/alertd/settings.hpp"
#include "platform/loop/loop.hpp"

namespace duet::alertd {

/// Destroying the handle ends the attempt.
using Attempt = std::shared_ptr<void>;

/// `done` is called once, from the loop, and may destroy the attempt.
[[nodiscard]] Attempt deliver(Loop& loop, const Settings& settings, const Outbox::Delivery& delivery,
                              const Origin& origin, std::uint64_t sequence,
                              const std::function<void(const DeliveryResult&)>& done);

}  // namespace duet::alertd
