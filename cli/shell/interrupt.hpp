// SPDX-License-Identifier: Apache-2.0
// HeldInterrupt: for commands that must not end between two of their changes.
#pragma once

#include <array>
#include <csignal>

namespace duet::cli {

/// While it lives, Ctrl-C, a time limit (SIGTERM) or a lost terminal do not end the program: wait_for() ends instead,
/// and what was begun can be put in order. One at a time.
class HeldInterrupt {
 public:
  HeldInterrupt();
  HeldInterrupt(const HeldInterrupt&) = delete;
  HeldInterrupt& operator=(const HeldInterrupt&) = delete;
  ~HeldInterrupt();

  /// One of these signals has come since the last one was made.
  [[nodiscard]] static bool came();

 private:
  static constexpr std::array signals{SIGINT, SIGTERM, SIGHUP, SIGQUIT};
  std::array<struct sigaction, signals.size()> before_{};
};

}  // namespace duet::cli
