// SPDX-License-Identifier: Apache-2.0
// What the kernel shows of a running haproxy, nginx or Apache: its processes, and what they are doing. A call can
// block.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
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

/// Whether a server that accepts no client is at its connection limit, rather than hung. A limit can come from many
/// settings, from the runtime API or from the number of descriptors, so this goes by behaviour: the server has `open`
/// connections, and a worker that holds one of the `listeners` (inodes) attends to its own. Takes up to 0.2 s.
[[nodiscard]] bool is_at_limit(const std::string& cgroup, const std::set<std::uint32_t>& listeners, std::size_t open);

}  // namespace duet::execd
