// SPDX-License-Identifier: Apache-2.0
// See disk_watch.hpp.
#include "daemon/duetd/disk_watch.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <system_error>
#include <utility>

#include "core/base/format.hpp"
#include "platform/loop/worker_pool.hpp"

namespace duet {

namespace {

constexpr Duration disk_poll_interval = 1s;
constexpr int polls_until_hung = 10;
constexpr int checks_between_writes = 15;
constexpr std::uint64_t bytes_when_full = 256U << 10U;  ///< a commit needs a few times its 64 KiB
constexpr std::uint64_t bytes_enough = 256U << 20U;
constexpr std::uint64_t inodes_when_full = 16;
constexpr std::uint64_t inodes_enough = 1000;

/// An idle cluster writes nothing, and would find a read-only or hung disk only when it needs it.
std::optional<Impairment> try_write(const std::string& directory) {
  const std::string path = directory + "/write-test";
  const UniqueFd file{::open(path.c_str(), O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600)};
  if (file.get() >= 0 && ::unlink(path.c_str()) == 0 && ::write(file.get(), "\n", 1) == 1 &&
      ::fdatasync(file.get()) == 0)
    return std::nullopt;
  const std::error_code error{errno, std::generic_category()};
  return Impairment{Ability::store, formatted("{}: {}", directory, error.message())};
}

Fitness check_disks(const std::string& state_directory, bool writes) {
  Fitness fitness;
  const auto measure = [&](Ability ability, const std::string& path) {
    struct statvfs space {};
    if (::statvfs(path.c_str(), &space) != 0) return;
    if (auto found = judge_space(ability, path, space)) fitness.add(std::move(*found));
  };
  measure(Ability::store, state_directory);
  measure(Ability::start, "/run");
  measure(Ability::join, "/var/lib/corosync");
  measure(Ability::join, "/dev/shm");
  if (auto refused = writes ? try_write(state_directory) : std::nullopt) fitness.add(std::move(*refused));
  return fitness;
}

}  // namespace

std::optional<Impairment> judge_space(Ability ability, const std::string& path, const struct statvfs& space) {
  // Only the state directory is tested for this, because the unit's sandbox makes all others read-only.
  if (ability == Ability::store && (space.f_flag & ST_RDONLY) != 0) return Impairment{ability, path + " is read-only"};
  // A total of 0 means that the file system has no such limit.
  const auto bytes_below = [&](std::uint64_t limit) {
    return space.f_bavail * space.f_frsize < std::min<std::uint64_t>(limit, space.f_blocks * space.f_frsize / 10);
  };
  const auto inodes_below = [&](std::uint64_t limit) {
    return space.f_favail < std::min<std::uint64_t>(limit, space.f_files / 10);
  };
  const bool needed_later = ability == Ability::join;  // corosync needs the space for its next ring or client
  if (bytes_below(bytes_when_full)) return Impairment{ability, path + " is full", needed_later};
  if (inodes_below(inodes_when_full)) return Impairment{ability, path + " has no free inodes", needed_later};
  if (bytes_below(bytes_enough)) return Impairment{ability, path + " is almost full", true};
  if (inodes_below(inodes_enough)) return Impairment{ability, path + " has few free inodes", true};
  return std::nullopt;
}

DiskWatch::DiskWatch(Loop& loop, std::string state_directory, std::function<void(const Fitness&)> changed)
    : state_directory_{std::move(state_directory)}, changed_{std::move(changed)}, timer_{loop, [this] { poll(); }} {}

void DiskWatch::poll() {
  timer_.arm_in(disk_poll_interval);
  if (check_.valid() && check_.wait_for(0s) != std::future_status::ready) {
    if (++polls_waited_ != polls_until_hung) return;
    Fitness hung = reported_;
    hung.add({Ability::store, "its disk does not answer"});
    return report(hung);
  }
  if (check_.valid()) report(check_.get());
  polls_waited_ = 0;
  const bool writes = --checks_until_write_ <= 0 || reported_.lacks(Ability::store);
  if (writes) checks_until_write_ = checks_between_writes;
  const auto task = std::make_shared<std::packaged_task<Fitness()>>(
      [directory = state_directory_, writes] { return check_disks(directory, writes); });
  check_ = task->get_future();
  static WorkerPool* const checker = new WorkerPool{1, 1};  // never destroyed: its thread may hang on the disk
  if (!checker->run([task] { (*task)(); })) check_ = {};
}

void DiskWatch::report(const Fitness& fitness) {
  if (std::exchange(reported_, fitness) != fitness) changed_(fitness);
}

}  // namespace duet
