// SPDX-License-Identifier: Apache-2.0
// An AgentSession on a non-blocking socket, whichever side has made the connection.
#pragma once

#include <array>
#include <cerrno>

#include "core/xvm/agent_session.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::xvm {

/// Sends the session's pending output and feeds it the received bytes. Returns false if nothing was received: the
/// caller then waits for the socket, unless the session has ended.
[[nodiscard]] inline bool advance_session(const UniqueFd& socket, AgentSession& session) {
  const Bytes output = session.take_output();
  if (!output.empty()) {  // 64 bytes always fit into the buffer of a socket that is served
    const ssize_t sent = ::send(socket.get(), output.data(), output.size(), MSG_NOSIGNAL);
    if (sent != static_cast<ssize_t>(output.size())) session.close();
  }
  std::array<std::uint8_t, std::size_t{16} * 1024> input{};
  const ssize_t got = ::recv(socket.get(), input.data(), input.size(), 0);
  if (got > 0) {
    session.receive(ByteView{input}.first(static_cast<std::size_t>(got)));
  } else if (got == 0 || (errno != EAGAIN && errno != EINTR)) {
    session.close();
  }
  return got > 0;
}

}  // namespace duet::xvm
