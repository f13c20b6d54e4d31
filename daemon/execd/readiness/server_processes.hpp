// SPDX-License-Identifier: Apache-2.0
// What the kernel shows of a running haproxy, nginx or Apache: its processes, and what they are doing. A call can
// block.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>

namespace duet::execd {

/// The inodes of a cgroup and its descendants; empty unless the hierarchy is cgroup v2.
[[nodiscard]] std::set<std::uint64_t> cgroup_ids(const std::string& directory);

/// `process` is a directory of /proc. Not its `comm`, which is the name of a script, or is changed by the process.
/// Empty if it has ended.
[[nodiscard]] std::string program_of_process(const std::filesystem::path& process);

/// The processes of haproxy, nginx or Apache in and below the cgroup's directory. Unless `is_server`, the result is
/// empty if the cgroup holds more than they and their wrappers.
[[nodiscard]] std::set<pid_t> server_processes(const std::string& cgroup, bool is_server);

/// Whether a new process of a server has loaded its configuration. nginx and Apache start their workers only then. From
/// 3.1 on, haproxy starts the worker first, and that reads the files and opens the sockets.
[[nodiscard]] bool has_started_up(pid_t process);

/// What the workers of a server do about its waiting clients.
enum class Stall : std::uint8_t {
  none,   ///< they accept them, or are at their connection limit
  busy,   ///< they accept none, but use processor time or wait for a disk
  still,  ///< they accept none, and have done nothing since the last look
};

struct ServerSockets {
  std::set<std::uint32_t> queued;  ///< the inodes of the listeners at which clients wait
  std::size_t open = 0;            ///< the connections that it has accepted
  bool has_accepted = false;       ///< a client may have left one of the queues since the last look
};

/// Successive looks at the workers of one server.
class WorkerWatch {
 public:
  /// A limit can come from many settings, from the runtime API or from the number of descriptors, so this goes by
  /// behaviour: the server has open connections, and a worker attends to its own. Takes up to 0.2 s.
  [[nodiscard]] Stall look(const std::string& cgroup, const ServerSockets& sockets);

 private:
  std::map<pid_t, std::chrono::nanoseconds> used_;  ///< processor time, at the last look
};

}  // namespace duet::execd
