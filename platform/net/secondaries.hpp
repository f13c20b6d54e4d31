// SPDX-License-Identifier: Apache-2.0
// The kernel removes all IPv4 addresses of a network with the first one, unless promote_secondaries is set.
#pragma once

#include <string>

#include "core/base/time.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::net {

/// Sets promote_secondaries of a link while it lives. It locks the setting, so that another process does not put the
/// old value back meanwhile. A read-only /proc/sys is left as it is.
class SecondaryGuard {
 public:
  /// Goes on without the lock after `patience`, and then leaves the setting on.
  SecondaryGuard(const std::string& link, Duration patience);
  SecondaryGuard(const SecondaryGuard&) = delete;
  SecondaryGuard& operator=(const SecondaryGuard&) = delete;
  ~SecondaryGuard();

  void leave_on() { restores_ = false; }

 private:
  UniqueFd setting_;
  bool restores_ = false;
};

}  // namespace duet::net
