// SPDX-License-Identifier: Apache-2.0
// See turns.hpp.
#include "core/fencehost/turns.hpp"

#include <algorithm>
#include <utility>

#include "core/base/mutant.hpp"

namespace duet::fencehost {

namespace {

/// Longer than any turn. A domain that nobody has asked about for so long is taken for new, as ids can be used again.
constexpr Duration turns_remembered = 5min;

}  // namespace

xvm::Answer Turns::decide(const std::string& uuid, std::optional<std::uint32_t> run, const xvm::TurnQuestion& question,
                          Instant now) {
  // During a migration the domain is active on two hosts. Other jobs end with a hold, which the slots are timed for.
  if (!run) return xvm::Answer::turn_withheld;
  std::erase_if(records_, [&](const auto& entry) { return now - entry.second.asked > turns_remembered; });
  Record& record = records_[uuid];
  record.asked = now;
  if (std::exchange(record.run, run) != run) record.since = now;
  const Duration length = question.seconds * 1s;
  if (now < record.since + length && !mutant::active("TN1")) return xvm::Answer::turn_withheld;
  if (question.kind == xvm::TurnQuestion::Kind::ready) return xvm::Answer::turn_given;
  if (record.holder != question.kind && now < record.until && !mutant::active("TN2")) return xvm::Answer::turn_taken;
  record.holder = question.kind;
  record.until = std::max(record.until, now + length);
  return xvm::Answer::turn_given;
}

}  // namespace duet::fencehost
