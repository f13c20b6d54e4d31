// SPDX-License-Identifier: Apache-2.0
// A window of the last minute.
#include "daemon/admind/pairing/attempt_limit.hpp"

#include <algorithm>

namespace duet::admind {

Result<void> AttemptLimit::begin(const std::string& source, Instant now) {
  while (!attempts_.empty() && now - attempts_.front().at >= period) attempts_.pop_front();
  const auto same = std::count_if(attempts_.begin(), attempts_.end(),
                                  [&](const Attempt& attempt) { return attempt.source == source; });
  if (attempts_.size() >= in_total || static_cast<std::size_t>(same) >= per_source) {
    return fail(Errc::busy, "the password was not checked", "there were too many wrong passwords in the last minute",
                "wait a minute, or pair with a code: duet token");
  }
  attempts_.push_back({source, now});
  return {};
}

void AttemptLimit::succeeded(const std::string& source) {
  const auto last = std::find_if(attempts_.rbegin(), attempts_.rend(),
                                 [&](const Attempt& attempt) { return attempt.source == source; });
  if (last != attempts_.rend()) attempts_.erase(std::next(last).base());
}

}  // namespace duet::admind
