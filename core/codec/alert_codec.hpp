// SPDX-License-Identifier: Apache-2.0
// Requests to duet-alertd and duet-alert-runner, and their replies, as the bodies of frames. Pure.
#pragma once

#include <cstddef>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/message/alert.hpp"

namespace duet {

/// An agent's environment with revealed secrets, or an error for every destination, stays far below this.
inline constexpr std::size_t alert_frame_max = std::size_t{512} * 1024;

[[nodiscard]] Bytes encode(const AlertRequest& request);
/// Errors: malformed, limit; `why` names the field.
[[nodiscard]] Result<AlertRequest> decode_alert_request(ByteView bytes);
[[nodiscard]] Bytes encode(const AlertReply& reply);
[[nodiscard]] Result<AlertReply> decode_alert_reply(ByteView bytes);

}  // namespace duet
