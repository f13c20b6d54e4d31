// SPDX-License-Identifier: Apache-2.0
// Turns: of a domain and its peer, only one at a time has the turn to fence (S5, ADR 0060). A turn is no evidence, and
// powers nothing off. Pure.
//
// Another host may have given the turn just before a migration, and so may this daemon before its restart. So nothing
// is given until the domain has been seen to run here for as long as a turn lasts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "core/xvm/challenge.hpp"
#include "core/xvm/turn.hpp"

namespace duet::fencehost {

class Turns {
 public:
  /// `run`: libvirt's id of the domain, which is new after each start or migration; empty while a job pauses it.
  [[nodiscard]] xvm::Answer decide(const std::string& uuid, std::optional<std::uint32_t> run,
                                   const xvm::TurnQuestion& question, Instant now);

 private:
  struct Record {
    std::optional<std::uint32_t> run;
    Instant since;  ///< when `run` was first seen
    Instant asked;
    xvm::TurnQuestion::Kind holder = xvm::TurnQuestion::Kind::ready;
    Instant until;
  };
  std::map<std::string, Record> records_;  ///< by UUID; at most one for each domain of the host
};

}  // namespace duet::fencehost
