// SPDX-License-Identifier: Apache-2.0
// One thread, a bounded queue. The lock is never held while the disk is waited for.
#include "daemon/virtd/replay_writer.hpp"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <deque>
#include <mutex>
#include <thread>

namespace duet::virtd {

using fencehost::ReplaySlot;

namespace {

using Steady = std::chrono::steady_clock;

constexpr Duration late_after = std::chrono::seconds{2};  ///< a disk that takes longer hangs
constexpr const char* danger = ": if the host loses power now, old requests could be replayed";

/// Signals are for the thread that has the loop.
class SignalsElsewhere {
 public:
  SignalsElsewhere() {
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before_);
  }
  ~SignalsElsewhere() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }
  SignalsElsewhere(const SignalsElsewhere&) = delete;
  SignalsElsewhere& operator=(const SignalsElsewhere&) = delete;

 private:
  sigset_t before_{};
};

}  // namespace

struct ReplayWriter::State {
  State(Sink to, std::size_t most, Duration after) : sink{std::move(to)}, waiting_max{most}, pause{after} {}
  const Sink sink;
  const std::size_t waiting_max;
  const Duration pause;
  std::mutex mutex;
  std::condition_variable changed;
  std::deque<ReplaySlot> queue;             ///< the oldest first; each stays until the disk has it
  std::optional<Steady::time_point> began;  ///< the disk is being written to since then
  std::optional<std::string> failure;       ///< of the latest attempt
  std::uint64_t dropped = 0;
  bool stop = false;
  // what was told
  bool told_trouble = false;
  std::uint64_t told_dropped = 0;
};

ReplayWriter::ReplayWriter(Sink sink, std::size_t waiting_max, Duration pause)
    : state_{std::make_shared<State>(std::move(sink), waiting_max, pause)} {
  const SignalsElsewhere blocked;
  std::thread{[state = state_] { serve(state); }}.detach();
}

ReplayWriter::~ReplayWriter() {
  const std::lock_guard lock{state_->mutex};
  state_->stop = true;
  state_->changed.notify_all();
}

void ReplayWriter::serve(const std::shared_ptr<State>& state) {
  std::unique_lock lock{state->mutex};
  for (;;) {
    state->changed.wait(lock, [&] { return state->stop || !state->queue.empty(); });
    if (state->stop) return;
    const std::vector<ReplaySlot> batch{state->queue.begin(), state->queue.end()};
    state->began = Steady::now();
    lock.unlock();
    const auto written = state->sink(batch);
    lock.lock();
    state->began.reset();
    if (written) {
      state->failure.reset();
      const std::uint64_t last = batch.back().number;
      while (!state->queue.empty() && state->queue.front().number <= last) state->queue.pop_front();
      state->changed.notify_all();
    } else {
      state->failure = written.error().what + ": " + written.error().why;
      state->changed.wait_for(lock, state->pause, [&] { return state->stop; });
    }
  }
}

void ReplayWriter::put(const ReplaySlot& slot) {
  const std::lock_guard lock{state_->mutex};
  if (state_->queue.size() >= state_->waiting_max) {
    state_->queue.pop_front();
    ++state_->dropped;
  }
  state_->queue.push_back(slot);
  state_->changed.notify_all();
}

bool ReplayWriter::flush(Duration limit) {
  std::unique_lock lock{state_->mutex};
  return state_->changed.wait_for(lock, limit, [this] { return state_->queue.empty(); });
}

std::size_t ReplayWriter::waiting() const {
  const std::lock_guard lock{state_->mutex};
  return state_->queue.size();
}

std::optional<std::string> ReplayWriter::news() {
  const std::lock_guard lock{state_->mutex};
  State& state = *state_;
  if (state.dropped > state.told_dropped) {
    const std::uint64_t more = state.dropped - state.told_dropped;
    state.told_dropped = state.dropped;
    return std::to_string(more) + " slots of the replay memory will not reach the disk: after the next restart " +
           "these requests could be replayed";
  }
  const bool late = state.began && Steady::now() - *state.began > late_after;
  const bool trouble = late || state.failure.has_value();
  if (trouble == state.told_trouble) return std::nullopt;
  state.told_trouble = trouble;
  if (!trouble) return "the replay memory is on the disk again";
  return (state.failure ? *state.failure : "the disk of the replay memory does not answer") + danger;
}

}  // namespace duet::virtd
