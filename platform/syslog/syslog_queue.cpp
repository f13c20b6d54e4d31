// SPDX-License-Identifier: Apache-2.0
// See syslog_queue.hpp.
#include "platform/syslog/syslog_queue.hpp"

#include <syslog.h>

#include <condition_variable>
#include <csignal>
#include <deque>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

namespace duet {

struct SyslogQueue::Shared {
  void push(int priority, std::string line) {
    bytes += line.size();
    lines.emplace_back(priority, std::move(line));
  }

  void write_all() {
    std::unique_lock lock{mutex};
    for (;;) {
      changed.wait(lock, [this] { return closed || !lines.empty(); });
      if (closed) return;
      const auto& [priority, line] = lines.front();  // adding to a deque moves no element
      lock.unlock();
      sink(priority, line);
      lock.lock();
      bytes -= line.size();
      lines.pop_front();
      if (lines.empty() && lost > 0) {
        push(LOG_WARNING,
             std::to_string(std::exchange(lost, 0)) + " log lines were lost: the system log did not take them");
      }
      changed.notify_all();
    }
  }

  Sink sink;
  std::mutex mutex;  ///< guards all members below; never held during a call of the sink
  std::condition_variable changed;
  std::deque<std::pair<int, std::string>> lines;
  std::size_t bytes = 0;
  std::size_t lost = 0;
  bool has_thread = false;
  bool closed = false;
};

SyslogQueue::SyslogQueue(Duration patience, Sink sink) : patience_{patience}, shared_{std::make_shared<Shared>()} {
  shared_->sink = std::move(sink);
}

SyslogQueue::~SyslogQueue() {
  std::unique_lock lock{shared_->mutex};
  shared_->changed.wait_for(lock, patience_, [this] { return shared_->lines.empty(); });
  shared_->closed = true;
  shared_->changed.notify_all();
}

void SyslogQueue::add(int priority, std::string line) {
  const std::lock_guard lock{shared_->mutex};
  if (shared_->bytes + line.size() > bytes_max) {
    ++shared_->lost;
  } else {
    shared_->push(priority, std::move(line));
  }
  shared_->changed.notify_all();
  if (shared_->has_thread) return;
  // The thread inherits this mask, so that signals reach the main loop.
  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  try {
    std::thread{[shared = shared_] { shared->write_all(); }}.detach();
    shared_->has_thread = true;
  } catch (const std::system_error&) {
    shared_->has_thread = false;  // The machine is out of threads. The next line tries again.
  }
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

void SyslogQueue::to_syslog(int priority, const std::string& line) {
  ::syslog(priority, "%s", line.c_str());
}

}  // namespace duet
