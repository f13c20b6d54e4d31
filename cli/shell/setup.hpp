// SPDX-License-Identifier: Apache-2.0
// The connection to the duet-admind of this machine, which carries out what concerns the cluster's machines rather than
// its resources.
#pragma once

#include <functional>
#include <optional>

#include "cli/words/failure.hpp"
#include "core/base/time.hpp"
#include "core/message/setup.hpp"

namespace duet::cli {

/// What happens while an answer is awaited.
struct SetupWaiting {
  std::function<void(const SetupProgress&)> progress = {};  ///< called with each line of duet-admind
  std::function<void()> idle = {};                          ///< called some times a second
  std::optional<Duration> limit = {};                       ///< for the whole answer; nobody waits longer
};

class Setup {
 public:
  Setup() = default;
  Setup(const Setup&) = delete;
  Setup& operator=(const Setup&) = delete;
  virtual ~Setup() = default;
  /// Sends and waits for the result, for as long as duet-admind says something or has not reached its own limits.
  /// Errors: not_running (no duet-admind), not_permitted, unknown_result (the connection ended before the result).
  [[nodiscard]] virtual Outcome<SetupResult> call(SetupRequestBody body, const SetupWaiting& waiting) = 0;
};

}  // namespace duet::cli
