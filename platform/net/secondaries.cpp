// SPDX-License-Identifier: Apache-2.0
// See secondaries.hpp.
#include "platform/net/secondaries.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <unistd.h>

#include "platform/clock/clock.hpp"

namespace duet::net {

SecondaryGuard::SecondaryGuard(const std::string& link, Duration patience)
    : setting_{open(("/proc/sys/net/ipv4/conf/" + link + "/promote_secondaries").c_str(), O_RDWR | O_CLOEXEC)} {
  if (!setting_) return;
  const Instant end = boot_now() + patience;
  const auto lock = [this] { return flock(setting_.get(), LOCK_EX | LOCK_NB) == 0; };
  while (!lock() && boot_now() < end) poll(nullptr, 0, 1);
  char value = '1';
  const bool was_off = read(setting_.get(), &value, 1) == 1 && value == '0';
  restores_ = was_off && pwrite(setting_.get(), "1", 1, 0) == 1 && lock();
}

SecondaryGuard::~SecondaryGuard() {
  [[maybe_unused]] const bool restored = restores_ && pwrite(setting_.get(), "0", 1, 0) == 1;
}

}  // namespace duet::net
