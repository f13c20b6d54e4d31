// SPDX-License-Identifier: Apache-2.0
// How often passwords may be wrong before nobody is asked any more (SEC-TLS 2b). Pure.
#pragma once

#include <cstddef>
#include <deque>
#include <string>

#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace duet::admind {

class AttemptLimit {
 public:
  static constexpr std::size_t per_source = 5;  ///< wrong passwords in a minute from one address
  static constexpr std::size_t in_total = 20;   ///< from all
  static constexpr Duration period{60s};

  /// Error: busy. An attempt that goes on counts as a wrong one until succeeded() takes it back, so that many at once
  /// are no way around the limit.
  [[nodiscard]] Result<void> begin(const std::string& source, Instant now);
  void succeeded(const std::string& source);

 private:
  struct Attempt {
    std::string source;
    Instant at;
  };
  std::deque<Attempt> attempts_;  ///< at most in_total
};

}  // namespace duet::admind
