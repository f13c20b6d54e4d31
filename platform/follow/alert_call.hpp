// SPDX-License-Identifier: Apache-2.0
// One blocking request to duet-alertd or duet-alert-runner. Inline, so that a caller needs no loop.
#pragma once

#include <string>
#include <vector>

#include "core/codec/alert_codec.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/client.hpp"

namespace duet {

/// `owners` and the errors are those of ipc::Client.
[[nodiscard]] inline Result<AlertReply> ask_alert_service(const std::string& socket, const std::vector<uid_t>& owners,
                                                          const AlertRequest& request, Duration timeout) {
  const Instant deadline = boot_now() + timeout;
  auto client = ipc::Client::connect(socket, owners);
  if (!client) return std::unexpected{client.error()};
  if (auto sent = client->send(encode(request), deadline); !sent) return std::unexpected{sent.error()};
  const auto frame = client->receive(deadline, alert_frame_max);
  if (!frame) return std::unexpected{frame.error()};
  return decode_alert_reply(*frame);
}

}  // namespace duet
