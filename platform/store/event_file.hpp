// SPDX-License-Identifier: Apache-2.0
// EventFile: the node's events on disk, in a file of their own. The store does not know of it, so an older version can
// still open the state directory, and no decision waits for this file or depends on it.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "core/message/ipc.hpp"
#include "platform/loop/loop.hpp"

namespace duet {

/// Belongs to the loop's thread. One write at a time runs in another thread. Nothing is queued meanwhile: the next
/// write takes what is new from the history, so a slow disk costs no memory.
class EventFile {
 public:
  struct Handlers {
    /// The retained events after this number, ascending.
    std::function<std::vector<ClusterEvent>(std::uint64_t)> events;
    /// Called when events can no longer be read or written, and with an empty text when writing works again.
    std::function<void(const std::string& why)> problem;
  };
  struct Times {
    /// The delay between a write and its sync, so that the sync does not compete with the ledger's during a failover.
    Duration sync = 5s;
    Duration retry = 5s;
  };

  EventFile(Loop& loop, std::string directory, Handlers handlers, Times times);
  EventFile(const EventFile&) = delete;
  EventFile& operator=(const EventFile&) = delete;
  /// Writes the remaining events, so Handlers::events must still be callable.
  ~EventFile();

  /// What earlier incarnations wrote, as far as it is intact. Blocks; call it once, before changed().
  [[nodiscard]] std::vector<ClusterEvent> load();
  /// Call when there may be new events. Never blocks.
  void changed();

 private:
  struct Write {
    std::vector<ClusterEvent> events;
    bool replace = false;
    bool sync = false;
  };
  [[nodiscard]] Write next_write();
  /// Returns the error text, which is empty on success.
  [[nodiscard]] std::string perform(const Write& write) const;
  void written(bool synced);
  void report(const std::string& why);

  Loop& loop_;
  const std::string directory_;
  Handlers handlers_;
  Times times_;
  std::thread writer_;
  std::string write_error_;  ///< belongs to `writer_` while that runs
  std::string reported_;
  std::uint64_t last_ = 0;  ///< number of the newest event that was handed to a write
  std::size_t records_ = 0;
  bool replace_ = true;  ///< the file is missing, corrupt or incomplete
  bool sync_due_ = false;
  Timer sync_;
  Timer retry_;
  std::shared_ptr<int> life_ = std::make_shared<int>(0);  ///< lets posted callbacks detect that the object is gone
};

}  // namespace duet
