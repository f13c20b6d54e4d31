// SPDX-License-Identifier: Apache-2.0
// SyslogQueue: syslog(3) blocks while the log daemon does not read, so a separate thread calls it. A daemon that hangs
// then costs log lines and nothing else (F61).
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "core/base/time.hpp"

namespace duet {

class SyslogQueue {
 public:
  using Sink = std::function<void(int priority, const std::string& line)>;
  /// Room for a few thousand lines. Further lines are dropped, and their number is logged once the queue is empty.
  static constexpr std::size_t bytes_max = std::size_t{512} * 1024;

  /// The destructor waits for unwritten lines for `patience`. `sink` may outlive the queue.
  explicit SyslogQueue(Duration patience, Sink sink = to_syslog);
  ~SyslogQueue();
  SyslogQueue(const SyslogQueue&) = delete;
  SyslogQueue& operator=(const SyslogQueue&) = delete;

  void add(int priority, std::string line);

 private:
  struct Shared;
  static void to_syslog(int priority, const std::string& line);

  Duration patience_;
  std::shared_ptr<Shared> shared_;  ///< shared with the thread, which may stay blocked in syslog(3)
};

}  // namespace duet
