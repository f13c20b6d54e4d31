// SPDX-License-Identifier: Apache-2.0
// Dialer: TCP connects to the addresses of one machine. They begin in order, a quarter of a second apart, and go on
// side by side: a dead link costs little, and each address has nearly all the time, which the kernel needs to find out
// that no machine is there (3 s) instead of only hearing nothing. So do the waits for an answer: a machine that is slow
// has all the time, however many addresses it has.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/tls/endpoint.hpp"

namespace duet::tls {

class Dialer {
 public:
  struct Call {
    Endpoint endpoint;
    UniqueFd fd;       ///< while it connects, and after it was connected until somebody takes it
    int awaited = -1;  ///< see await()
    int error = 0;     ///< errno that ended it; ETIMEDOUT also when the deadline came first
    bool begun = false;
  };
  /// Connects end at `connect_until`, answers are awaited until `deadline`.
  Dialer(const std::vector<Endpoint>& endpoints, Instant connect_until, Instant deadline);

  /// Number of the next address that is connected, or has answered; nothing when there is none any more. Blocks.
  std::optional<std::size_t> next();
  /// next() names this one once more when there is something to read at `fd`, which stays the caller's and open.
  void await(std::size_t number, int fd) { calls_[number].awaited = fd; }
  /// Connects to this one once more, at once.
  void again(std::size_t number);
  /// By the order of the endpoints.
  [[nodiscard]] Call& call(std::size_t number) { return calls_[number]; }

 private:
  void begin(Call& call);
  [[nodiscard]] Instant next_begin() const;
  void begin_due(Instant now);
  void end_connects();
  [[nodiscard]] Instant next_due() const;
  [[nodiscard]] std::optional<std::size_t> wait();

  std::vector<Call> calls_;
  Instant connect_until_;
  Instant deadline_;
  Instant last_begin_{};
};

}  // namespace duet::tls
