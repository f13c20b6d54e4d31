// SPDX-License-Identifier: Apache-2.0
// CommandService: the local socket on which the command line gives the administrator's commands.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "core/message/setup.hpp"
#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/pairing/introduction.hpp"
#include "daemon/admind/pairing/key_desk.hpp"
#include "daemon/admind/pairing/pairing_desk.hpp"
#include "daemon/admind/setup/changes.hpp"
#include "daemon/admind/transport/local_node.hpp"
#include "platform/ipc/server.hpp"
#include "platform/loop/loop.hpp"
#include "platform/tls/identity.hpp"

namespace duet::admind {

/// Belongs to the loop's thread. Commands go on when their client has gone, and may outlive this object, but not its
/// parts.
class CommandService {
 public:
  struct Parts {
    const tls::Identity& identity;
    Memory& memory;
    Machine& machine;
    Changes& changes;
    LocalNode& local;
    PairingDesk& desk;
    Introducer& introducer;
    KeyDesk& keys;
  };
  /// Serves on `listener`. Error: backend.
  static Result<std::unique_ptr<CommandService>> create(Loop& loop, UniqueFd listener, Parts parts);
  CommandService(const CommandService&) = delete;
  CommandService& operator=(const CommandService&) = delete;

  /// By the kernel's credentials: root and the members of haclient.
  [[nodiscard]] static bool may_ask(const ipc::PeerCredentials& peer, gid_t admin_group);
  /// Waits for the commands that are under way. False if they take longer.
  [[nodiscard]] static bool finish(Duration limit);

 private:
  struct Caller {
    ipc::ConnectionId connection = 0;
    std::uint64_t number = 0;
  };
  class Lines;
  CommandService(Loop& loop, Parts parts);
  std::size_t admit(const ipc::PeerCredentials& peer) const;
  void frame(ipc::ConnectionId connection, Bytes bytes);
  void carry_out(Caller caller, const std::string& author, SetupRequestBody request);
  void follow_job(Caller caller, const ControlJobOn& control, const SetupResult& result);
  void closed(ipc::ConnectionId connection);
  void say(Caller caller, const SetupProgress& line);
  void reply(Caller caller, SetupResult result);

  Loop& loop_;
  Parts parts_;
  gid_t admin_group_;
  std::map<ipc::ConnectionId, ControlJobOn> held_jobs_;  ///< how to end the job that a client has begun
  std::unique_ptr<ipc::Server> server_;
  std::shared_ptr<int> life_ = std::make_shared<int>(0);  ///< for answers that come too late
};

}  // namespace duet::admind
