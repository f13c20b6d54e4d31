// SPDX-License-Identifier: Apache-2.0
// BatchQueue: gathers the operations of addresses that are due together, and keeps the order of neighbours. duetd sends
// them one by one, so a batch ends with a pause in their arrival.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/model/config/config.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

class BatchQueue {
 public:
  struct Entry {
    std::uint64_t run = 0;
    ObjectId resource;  ///< empty for a monitor or probe, which nothing follows
    ObjectId follows;   ///< the resource whose operation must succeed first, if it has one here; may be empty
    std::string kind;   ///< only entries of one kind share a process
  };
  struct Hooks {
    std::function<void(const std::vector<std::uint64_t>&)> launch;  ///< each run after the one that it follows
    std::function<void(std::uint64_t)> skip;                        ///< the run that it follows has failed
  };
  BatchQueue(Loop& loop, Hooks hooks) : hooks_{std::move(hooks)}, due_{loop, [this] { flush(); }} {}

  /// Also for a run that was launched and is to be launched again. The hooks are called later, from the loop.
  void add(Entry entry);
  /// Whether the run was added and is not launched yet.
  [[nodiscard]] bool holds(std::uint64_t run) const { return items_.contains(run) && !items_.at(run).is_launched; }
  /// While the runs of a batch are launched, an earlier one may fail, or be added again. These tell its follower.
  [[nodiscard]] bool is_doomed(std::uint64_t run) const { return items_.at(run).is_doomed; }
  [[nodiscard]] bool is_behind_held(std::uint64_t run) const;
  /// Call for each run that has ended, launched or not.
  void ended(std::uint64_t run, bool succeeded);

 private:
  struct Item {
    Entry entry;
    bool is_launched = false;
    bool is_doomed = false;  ///< the run that it follows has failed
  };
  void flush();

  Hooks hooks_;
  std::map<std::uint64_t, Item> items_;  ///< the runs that have not ended
  std::size_t arrivals_ = 0;             ///< since the last flush
  Instant first_arrival_;
  Timer due_;
};

}  // namespace duet::execd
