// SPDX-License-Identifier: Apache-2.0
// The messages of sd_notify(3).
#include "platform/service/notifier.hpp"

#include <sys/socket.h>
#include <sys/un.h>
#include <systemd/sd-daemon.h>

#include <cstdint>
#include <cstdlib>

#include "core/base/escape.hpp"
#include "platform/loop/worker_pool.hpp"

namespace duet {

namespace {

/// sd_notify(3) opens a socket for each message. Without free descriptors the watchdog would then end the daemon.
bool notify_now(const std::string& path, const std::string& message, int flags) {
  static const int own = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  sockaddr_un address{AF_UNIX, {}};
  if (own < 0 || !path.starts_with('/')) return sd_notify(0, message.c_str()) > 0;
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  return sendto(own, message.data(), message.size(), flags, reinterpret_cast<sockaddr*>(&address), sizeof address) >= 0;
}

/// Notifies systemd from a thread, because the send can block; else tries once directly. False if the message is lost.
bool notify_later(const std::string& message) {
  const char* const path = std::getenv("NOTIFY_SOCKET");
  if (path == nullptr) return true;
  static WorkerPool* const sender = new WorkerPool{1, 64};  // never taken down: it may hang with systemd
  return sender->run([to = std::string{path}, message] { notify_now(to, message, 0); }) ||
         (*path == '/' && notify_now(path, message, MSG_DONTWAIT));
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

void Notifier::extend_timeout(Duration from_now) {
  notify_later("EXTEND_TIMEOUT_USEC=" + std::to_string(from_now / 1us));
}

void Notifier::stopping() {
  notify_later("STOPPING=1");
}

}  // namespace duet
