// SPDX-License-Identifier: Apache-2.0
// SharedPort: a firewall admits call-backs on one TCP port, so the agents of a node take turns on it. They coordinate
// through locks on a file, which the kernel releases when an agent is killed.
#pragma once

#include <sys/types.h>

#include <cstdint>

#include "agents/fence_xvm/open_requests.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::xvm {

class SharedPort {
 public:
  /// An agent that cannot open `path` always has its turn, and competes for the port as any other program does.
  explicit SharedPort(std::uint16_t port, const char* path = "/run/fence_xvm.lock");

  /// Does not block. After a refusal this agent counts as waiting, until it gets its turn or calls leave().
  [[nodiscard]] bool take_turn();
  void leave();
  [[nodiscard]] bool others_wait() const;

  /// Only the agent that holds the lock may call load() and store().
  [[nodiscard]] OpenRequests load() const;
  void store(const OpenRequests& requests);

 private:
  bool lock(off_t byte, short type);

  UniqueFd file_;
  off_t turn_ = 0;     ///< the byte that the holder locks; the port's record begins there
  off_t waiting_ = 0;  ///< the byte on which waiting agents hold a shared lock
};

}  // namespace duet::xvm
