// SPDX-License-Identifier: Apache-2.0
// DiskWatch: checks the file systems that the cluster needs. A hung disk blocks its callers, so a thread does that.
#pragma once

#include <sys/statvfs.h>

#include <functional>
#include <future>
#include <optional>
#include <string>

#include "core/model/state/fitness.hpp"
#include "platform/loop/loop.hpp"

namespace duet {

/// What the free blocks and inodes of the file system at `path` mean for the ability that needs them.
[[nodiscard]] std::optional<Impairment> judge_space(Ability ability, const std::string& path,
                                                    const struct statvfs& space);

class DiskWatch {
 public:
  DiskWatch(Loop& loop, std::string state_directory, std::function<void(const Fitness&)> changed);
  void start() { poll(); }

 private:
  void poll();
  void report(const Fitness& fitness);

  std::string state_directory_;
  std::function<void(const Fitness&)> changed_;
  Timer timer_;
  std::future<Fitness> check_;
  int polls_waited_ = 0;  ///< polls spent on `check_`; not a time, so that a paused machine is not a disk fault
  int checks_until_write_ = 0;
  Fitness reported_;
};

}  // namespace duet
