// SPDX-License-Identifier: Apache-2.0
// See server_processes.hpp.
#include "daemon/execd/readiness/server_processes.hpp"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/vfs.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <fstream>
#include <sstream>
#include <thread>
#include <utility>
#include <vector>

#include "core/base/format.hpp"
#include "core/base/time.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

constexpr auto reloading_servers = std::to_array<std::string_view>({"haproxy", "nginx", "apache2", "httpd"});
constexpr auto server_wrappers = std::to_array<std::string_view>({"sh", "dash", "bash", "conmon"});

std::vector<pid_t> processes_below(const std::string& cgroup) {
  std::vector<pid_t> all;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator entry{cgroup, error}, end; !error && entry != end;
       entry.increment(error)) {
    if (entry->path().filename() != "cgroup.procs") continue;
    std::istringstream numbers{read_file(entry->path()).value_or("")};
    for (pid_t pid = 0; numbers >> pid;) all.push_back(pid);
  }
  return all;
}

std::filesystem::path process_directory(pid_t pid) {
  return formatted("/proc/{}", pid);
}

struct TaskStatus {
  char state = 'X';  ///< as in proc(5)
  pid_t parent = 0;
};

TaskStatus status_of_task(const std::filesystem::path& task) {
  const std::string line = read_file(task / "stat").value_or("");
  TaskStatus status;
  std::istringstream{line.substr(line.rfind(')') + 1)} >> status.state >> status.parent;
  return status;
}

std::vector<std::filesystem::path> threads_of_process(pid_t pid) {
  return paths_in(process_directory(pid) / "task");
}

/// A resolver polls too, but only one descriptor. A sleeping thread counts if the kernel hides its system call.
bool waits_for_events(const std::filesystem::path& thread) {
  if (status_of_task(thread).state != 'S') return false;
  const auto call = read_file(thread / "syscall");
  if (!call) return call.error().code != Errc::not_found;
  long number = -1;
  std::array<std::uint64_t, 2> arguments{};
  if (!(std::istringstream{*call} >> number >> std::hex >> arguments[0] >> arguments[1])) return false;
#ifdef SYS_poll  // newer architectures have only the calls with a signal mask
  if (number == SYS_epoll_wait) number = SYS_epoll_pwait;
  if (number == SYS_poll) number = SYS_ppoll;
#endif
  return number == SYS_epoll_pwait || (number == SYS_ppoll && arguments[1] > 1);
}

bool holds_one_of(pid_t pid, const std::set<std::uint32_t>& sockets) {
  for (const auto& entry : Listing{process_directory(pid) / "fd"}) {
    std::error_code closed;
    const std::string target = std::filesystem::read_symlink(entry.path(), closed);
    if (std::ranges::any_of(sockets, [&](std::uint32_t one) { return target == formatted("socket:[{}]", one); }))
      return true;
  }
  return false;
}

/// Leaves out the master, old workers that only finish their connections, and helpers such as a cache manager.
std::vector<pid_t> accepting_workers(const std::set<pid_t>& all, const std::set<std::uint32_t>& listeners) {
  std::set<pid_t> parents;
  for (const pid_t pid : all) parents.insert(status_of_task(process_directory(pid)).parent);
  std::vector<pid_t> workers{all.begin(), all.end()};
  std::erase_if(workers, [&](pid_t pid) { return parents.contains(pid) || !holds_one_of(pid, listeners); });
  return workers;
}

/// A worker of Apache blocks in whatever its request needs. haproxy and nginx must keep returning to their event loop.
bool attends_to_connections(pid_t worker) {
  const std::string program = program_of_process(process_directory(worker));
  const bool may_block = program == "apache2" || program == "httpd";
  return std::ranges::any_of(threads_of_process(worker), [&](const std::filesystem::path& thread) {
    return may_block ? std::string_view{"RSD"}.contains(status_of_task(thread).state) : waits_for_events(thread);
  });
}

void drop_attending(std::vector<pid_t>& workers) {
  constexpr int glances = 20;  // a busy worker is seldom caught waiting
  std::erase_if(workers, attends_to_connections);
  for (int glance = 1; glance < glances && !workers.empty(); ++glance) {
    std::this_thread::sleep_for(10ms);
    std::erase_if(workers, attends_to_connections);
  }
}

/// The inodes of all that the process has in its epoll sets. This costs time for each of its connections.
std::set<std::uint64_t> polled_inodes(pid_t pid) {
  std::set<std::uint64_t> inodes;
  for (const auto& entry : Listing{process_directory(pid) / "fd"}) {
    std::error_code closed;
    if (std::filesystem::read_symlink(entry.path(), closed) != "anon_inode:[eventpoll]") continue;
    std::ifstream info{process_directory(pid) / "fdinfo" / entry.path().filename()};
    for (std::string line; std::getline(info, line);) {
      constexpr std::string_view label = " ino:";
      const std::size_t at = line.find(label);
      if (!line.starts_with("tfd:") || at == std::string::npos) continue;
      if (std::uint64_t inode = 0; std::istringstream{line.substr(at + label.size())} >> std::hex >> inode)
        inodes.insert(inode);
    }
  }
  return inodes;
}

/// Whether only `stuck` workers poll one of the listeners. With nginx's `reuseport`, each worker holds all listeners
/// but polls its own, and the kernel goes on giving clients to each.
bool has_deserted_listener(const std::vector<pid_t>& workers, const std::vector<pid_t>& stuck,
                           const std::set<std::uint32_t>& listeners) {
  std::set<std::uint64_t> deserted;
  for (const pid_t worker : stuck) deserted.merge(polled_inodes(worker));
  std::erase_if(deserted, [&](std::uint64_t inode) { return !std::ranges::contains(listeners, inode); });
  for (const pid_t worker : workers) {
    if (deserted.empty() || std::ranges::contains(stuck, worker)) continue;
    for (const std::uint64_t inode : polled_inodes(worker)) deserted.erase(inode);
  }
  return !deserted.empty();
}

bool has_thread_in_state(pid_t pid, char state) {
  return std::ranges::any_of(threads_of_process(pid), [&](const std::filesystem::path& thread) {
    return status_of_task(thread).state == state;
  });
}

/// Of all threads. /proc counts only in ticks, in which a worker can accept many clients. 0 if the process has ended.
std::chrono::nanoseconds processor_time(pid_t pid) {
  clockid_t clock{};
  timespec used{};
  if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &used) != 0) return {};
  return std::chrono::seconds{used.tv_sec} + std::chrono::nanoseconds{used.tv_nsec};
}

}  // namespace

std::set<std::uint64_t> cgroup_ids(const std::string& directory) {
  struct statfs kind {};
  if (statfs(directory.c_str(), &kind) != 0 || kind.f_type != CGROUP2_SUPER_MAGIC) return {};
  std::set<std::uint64_t> ids;
  const auto add = [&](const std::filesystem::path& path) {
    struct stat found {};
    if (stat(path.c_str(), &found) == 0) ids.insert(found.st_ino);
  };
  add(directory);
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator below{directory, error}, end; !error && below != end;
       below.increment(error)) {
    if (below->is_directory(error)) add(below->path());
  }
  return ids;
}

std::string program_of_process(const std::filesystem::path& process) {
  std::error_code gone;
  const std::string name = std::filesystem::read_symlink(process / "exe", gone).filename();
  return name.substr(0, name.find(" (deleted)"));
}

std::set<pid_t> server_processes(const std::string& cgroup, bool is_server) {
  std::set<pid_t> servers;
  for (const pid_t pid : processes_below(cgroup)) {
    const std::string program = program_of_process(process_directory(pid));
    if (std::ranges::contains(reloading_servers, program)) {
      servers.insert(pid);
    } else if (!is_server && !program.empty() && !std::ranges::contains(server_wrappers, program)) {
      return {};
    }
  }
  return servers;
}

bool has_started_up(pid_t process) {
  const std::string program = program_of_process(process_directory(process));
  if (program != "haproxy") return !program.empty();
  const auto threads = threads_of_process(process);  // haproxy starts its further threads last
  return threads.size() > 1 || std::ranges::any_of(threads, waits_for_events);
}

Stall WorkerWatch::look(const std::string& cgroup, const ServerSockets& sockets) {
  const std::set<pid_t> all = server_processes(cgroup, true);
  const std::vector<pid_t> workers = accepting_workers(all, sockets.queued);
  const auto before = std::exchange(used_, {});
  for (const pid_t worker : workers) used_.emplace(worker, processor_time(worker));
  const auto has_run = [&](pid_t worker) { return !before.contains(worker) || before.at(worker) != used_.at(worker); };

  std::vector<pid_t> stuck = workers;
  if (sockets.has_accepted) std::erase_if(stuck, has_run);
  // The threads of a frozen cgroup look as if they were asleep.
  if (!read_file(cgroup + "/cgroup.events").value_or("").contains("frozen 1")) drop_attending(stuck);
  if (!has_deserted_listener(workers, stuck, sockets.queued)) {
    // A worker without a connection is at no limit.
    const bool is_at_limit = stuck.size() < workers.size() && sockets.open >= workers.size();
    if (sockets.has_accepted || is_at_limit) return Stall::none;
    stuck = workers;
  }
  const auto is_runnable = [](pid_t worker) { return has_thread_in_state(worker, 'R'); };
  const auto awaits_disk = [](pid_t process) { return has_thread_in_state(process, 'D'); };
  // Without a worker, the listener is another program's, of which nothing is known.
  const bool is_busy = stuck.empty() || std::ranges::any_of(stuck, has_run) ||
                       std::ranges::any_of(stuck, is_runnable) || std::ranges::any_of(all, awaits_disk);
  return is_busy ? Stall::busy : Stall::still;
}

}  // namespace duet::execd
