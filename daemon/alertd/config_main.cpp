// SPDX-License-Identifier: Apache-2.0
// duet-alert-config: writes the configured alerts with their secrets, and no other secret, to the connection that
// systemd has accepted. It runs as root because only root may read the secrets, and it reads nothing from its client.
#include <sys/prctl.h>
#include <unistd.h>

#include <cstdio>

#include "core/base/format.hpp"
#include "core/codec/ipc_codec.hpp"
#include "daemon/alertd/saved_state.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/client.hpp"
#include "platform/process/read_file.hpp"

namespace {

using namespace duet;

Result<void> write_setup() {
  const Instant deadline = boot_now() + 5s;
  auto duetd = DUET_TRY(ipc::Client::connect("/run/duet/duetd.sock", {0}));
  DUET_TRY(duetd.send(encode(IpcRequest{1, GetCluster{}}), deadline));
  const auto frame = DUET_TRY(duetd.receive(deadline, ipc_reply_max));
  const auto reply = DUET_TRY(decode_ipc_reply(frame));
  const auto* view = std::get_if<ClusterView>(&reply.body);
  if (view == nullptr) return fail(Errc::refused, "duetd refused the request");
  const std::string text = to_text(alertd::alert_setup(*view, read_file("/etc/cluster/duet-secrets").value_or("")));
  const Bytes out = ipc::make_frame(as_bytes(text));
  if (write(STDOUT_FILENO, out.data(), out.size()) != static_cast<ssize_t>(out.size()))
    return fail(Errc::disconnected, "the client has gone");
  return {};
}

}  // namespace

int main(int argc, char** /*argv*/) {
  prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
  // On a terminal the secrets would be shown.
  const auto done =
      argc > 1 || isatty(STDOUT_FILENO) == 1
          ? duet::Result<void>{duet::fail(duet::Errc::invalid_argument, "it is started by systemd; see duet-alertd(8)")}
          : write_setup();
  if (!done) static_cast<void>(std::fputs(formatted("duet-alert-config: {}\n", done.error().what).c_str(), stderr));
  return done ? 0 : 1;
}
