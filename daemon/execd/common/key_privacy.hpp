// SPDX-License-Identifier: Apache-2.0
// Keeps fence keys for root alone. dd and scp leave a key readable for every user, who could then power off machines.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

/// Gives the key to root, and takes away the rights of all others. The same goes for its copies in that directory:
/// files with its content and, if its name ends in ".key", files whose names begin with that name. Returns a line for
/// the log about each file that was open. Blocks as long as the disk does.
std::vector<std::string> close_key(const std::string& path);

/// Closes the keys that fence agents are run with. A worker does it, because a disk that hangs must not delay fencing.
class KeyPrivacy {
 public:
  /// Closes the default key, which is below `etc`.
  KeyPrivacy(Loop& loop, const std::string& etc);

  void agent_begins(const RunFenceAgent& order);
  void agent_ended(const RunEnded& ended);

 private:
  void close_soon(const std::string& path);

  Loop& loop_;
  std::string default_key_;
  /// The key_file of each run. A mistyped one can name any file of the system, so it is closed only after a host has
  /// accepted it, unless its name ends in ".key" or it lies beside the default key.
  std::map<std::uint64_t, std::string> unproven_;
};

}  // namespace duet::execd
