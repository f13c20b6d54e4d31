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
  auto client = DUET_TRY(ipc::Client::connect(socket, owners));
  DUET_TRY(client.send(encode(request), deadline));
  const auto frame = DUET_TRY(client.receive(deadline, alert_frame_max));
  return decode_alert_reply(frame);
}

}  // namespace duet
