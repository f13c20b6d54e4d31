// SPDX-License-Identifier: Apache-2.0
// The messages of sd_notify(3).
#include "platform/service/notifier.hpp"

#include <systemd/sd-daemon.h>

#include <cstdint>
#include <cstdlib>

#include "core/base/escape.hpp"
#include "platform/loop/worker_pool.hpp"

namespace duet {

namespace {

/// sd_notify(3) waits while systemd takes no messages, so a thread calls it. False if too many are waiting.
bool notify_later(const std::string& message) {
  if (std::getenv("NOTIFY_SOCKET") == nullptr) return true;
  static WorkerPool* const sender = new WorkerPool{1, 64};  // never taken down: it may hang with systemd
  return sender->run([message] { sd_notify(0, message.c_str()); });
}

}  // namespace

Notifier::Notifier(Loop& loop) : timer_{loop, [this] { feed(); }} {
  std::uint64_t limit_us = 0;
  // A third of the limit, so that one late turn does not count.
  if (sd_watchdog_enabled(0, &limit_us) > 0) interval_ = std::chrono::microseconds{limit_us / 3};
}

void Notifier::ready() {
  sd_notify(0, "READY=1");
  feed();
}

void Notifier::feed() {
  if (interval_ == 0s) return;
  notify_later("WATCHDOG=1");
  timer_.arm_in(interval_);
}

void Notifier::status(const std::string& text) {
  // After a hang of systemd, the one message that waits for room in its queue must satisfy the watchdog.
  if (text != status_ && notify_later("WATCHDOG=1\nSTATUS=" + escape_line(text, 200))) status_ = text;
}

void Notifier::stopping() {
  notify_later("STOPPING=1");
}

}  // namespace duet
