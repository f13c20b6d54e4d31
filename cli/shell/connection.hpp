// SPDX-License-Identifier: Apache-2.0
// The connection to duetd over its local socket.
#pragma once

#include <memory>
#include <string>

#include "cli/shell/shell.hpp"
#include "platform/ipc/client.hpp"

namespace duet::cli {

struct ConnectionOptions {
  std::string path = "/run/duet/duetd.sock";
  Duration timeout{60s};  ///< for one answer
  std::string service_user = "duet";
  std::string reader_path = {};  ///< the read-only socket, for a user who may not open `path`; empty: not to be used
  std::string leaver_path = {};  ///< of the duetd that finishes an interrupted leave; empty: not to be used
};

/// Connects to a daemon of ours: its socket must belong to root or to the service user. Errors: as ipc::Client.
[[nodiscard]] Result<ipc::Client> connect_to_daemon(const ConnectionOptions& options);

/// Connects at the first call.
[[nodiscard]] std::unique_ptr<Connection> socket_connection(ConnectionOptions options);

/// The daemons close an idle connection, for example while a person thinks about a question.
[[nodiscard]] bool is_still_open(const std::optional<ipc::Client>& client);

}  // namespace duet::cli
