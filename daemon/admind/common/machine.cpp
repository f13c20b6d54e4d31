// SPDX-License-Identifier: Apache-2.0
// One order, one answer.
#include "daemon/admind/common/machine.hpp"

#include "core/base/wipe.hpp"
#include "core/codec/machine_codec.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/client.hpp"

namespace duet::admind {

Result<FileState> ExecdMachine::order(const MachineOrderBody& order, Duration limit) {
  const Instant deadline = boot_now() + limit;
  auto client = ipc::Client::connect(socket_, owners_);
  if (!client) {
    return fail(client.error().code, "duet-execd", client.error().what + ": " + client.error().why,
                "systemctl status duet-execd.socket duet-execd.service");
  }
  Bytes bytes = encode(MachineOrder{1, order});
  const auto sent = client->send(bytes, deadline);
  wipe(bytes);
  DUET_TRY(sent);
  const auto answer = client->receive(deadline, machine_body_max);
  if (!answer) {
    return fail(Errc::unknown_result, "duet-execd did not answer",
                answer.error().what + (answer.error().why.empty() ? "" : ": " + answer.error().why),
                "journalctl -u duet-execd");
  }
  auto reply = DUET_TRY(decode_machine_reply(*answer));
  if (reply.error) return std::unexpected{std::move(*reply.error)};
  return reply.file.value_or(FileState{});
}

}  // namespace duet::admind
