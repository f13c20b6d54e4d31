// SPDX-License-Identifier: Apache-2.0
// AgentLog: copies what agents have written to the private log, within bounds that a flooding agent cannot exceed.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "core/base/sentence.hpp"
#include "core/base/time.hpp"
#include "platform/log/log.hpp"
#include "platform/log/rate_limit.hpp"

namespace duet::execd {

/// Logs `text` and, if there is one, the reason. The journal gets that without its quotations.
void log_with_reason(log::Level level, const std::string& text, const Sentence& reason);

class AgentLog {
 public:
  struct Call {
    std::string subject;  ///< resource or fence agent
    std::string action;
    bool recurring = false;  ///< the same output as last time is not logged again
    bool failed = false;     ///< failed calls have their own rate limit, which a verbose monitor does not use up
  };
  using Sink = std::function<void(log::Level, std::string_view)>;
  explicit AgentLog(Sink sink = log::write_private) : sink_{std::move(sink)} {}

  /// `output` must be free of secrets. Logs at most 40 lines per call, and 100 lines a minute per subject.
  void write(const Call& call, std::string_view output, Instant now);

 private:
  Sink sink_;
  log::RateLimit limit_{100, 1min, 1024};
  std::map<std::string, std::size_t> last_;  ///< by subject: hash of its last call, if that was a recurring one
};

}  // namespace duet::execd
