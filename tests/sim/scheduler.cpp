// SPDX-License-Identifier: Apache-2.0
// The event queue of the simulator, a binary heap.
#include "tests/sim/scheduler.hpp"

#include <algorithm>
#include <utility>

namespace duet::sim {

void Scheduler::at(Duration when, Task task) {
  if (free_slots_.empty()) {
    free_slots_.push_back(tasks_.size());
    tasks_.emplace_back();
  }
  const std::size_t slot = free_slots_.back();
  free_slots_.pop_back();
  tasks_[slot].swap(task);
  heap_.push_back(Entry{std::max(when, now_), ++sequence_, slot});
  std::push_heap(heap_.begin(), heap_.end(), Later{});
}

void Scheduler::run_until(Duration end) {
  while (!stopped_ && !heap_.empty() && heap_.front().when <= end) {
    std::pop_heap(heap_.begin(), heap_.end(), Later{});
    const Entry entry = heap_.back();
    heap_.pop_back();
    now_ = entry.when;
    ++executed_;
    const Task task = std::exchange(tasks_[entry.slot], nullptr);
    free_slots_.push_back(entry.slot);
    task();
  }
  if (!stopped_) now_ = std::max(now_, end);
}

}  // namespace duet::sim
