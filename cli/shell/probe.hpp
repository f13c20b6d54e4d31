// SPDX-License-Identifier: Apache-2.0
// Whether a service answers, seen as its clients see it: a new connection every 10 ms, in a thread of its own.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "cli/words/failure.hpp"

namespace duet::cli {

struct ProbeFinding {
  std::int64_t answers = 0;
  // A silence begins with the first question that finds it, not with the last answer: when nobody asks, nobody waits.
  std::int64_t longest_ms = 0;  ///< the longest silence; it may still go on
  std::int64_t silent_ms = 0;   ///< length of the present one
};

class Probe {
 public:
  Probe() = default;
  Probe(const Probe&) = delete;
  Probe& operator=(const Probe&) = delete;
  virtual ~Probe() = default;
  /// What was seen since the first answer.
  [[nodiscard]] virtual ProbeFinding seen() const = 0;
};

/// Begins at once and ends with the object. `url`: as for check-url; an answer is any HTTP status below 500.
/// Errors: usage (another form of address), not_found (no such host).
[[nodiscard]] Outcome<std::unique_ptr<Probe>> http_probe(const std::string& url);

}  // namespace duet::cli
