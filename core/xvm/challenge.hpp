// SPDX-License-Identifier: Apache-2.0
// The TCP phase: the host connects to the agent, and each proves to the other that it holds the key.
//
//   agent                                   host (it is the TCP client)
//     challenge C1, 64 random bytes  ──────►
//                                    ◄──────  response H(key || C1), then challenge C2
//     response H(key || C2)          ──────►
//                                    ◄──────  one answer byte, with a list the records behind it; then it closes
//
// With auth "none" the host writes its answer at once. The algorithm is not in the packet: both sides are configured
// alike. A stream has no frames: read exactly 64 bytes each time.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/xvm/secret.hpp"

namespace duet::xvm {

/// The answer byte. A host sends only these; an agent must live with any.
enum class Answer : std::uint8_t {
  success = 0,         ///< done; to status: it is on
  failure = 1,         ///< also an unknown operation, an unknown domain (to status: `off`), and always to null
  off = 2,             ///< to status only: it is off
  denied = 3,          ///< not permitted by the groups
  held = 4,            ///< to off and reboot, and only to Duet's agent: the host has paused the domain for a job
  rejoining = 5,       ///< in place of held, with report_hold: the pause is over, and both nodes may be running
  turn_given = 6,      ///< to a TurnQuestion: the requester has the turn; to `ready`: it could have it
  turn_taken = 7,      ///< the other node has it
  turn_withheld = 8,   ///< the domain is paused for a job, or has not run here for long enough
  list_follows = 253,  ///< to list only
};
/// "success", "failure", "off", "denied", "held", "rejoining", "turn given", ..., "list".
[[nodiscard]] std::string_view to_string(Answer answer);
[[nodiscard]] constexpr bool is_about_turn(std::uint8_t answer) {
  return Answer{answer} >= Answer::turn_given && Answer{answer} <= Answer::turn_withheld;
}

/// One run of an agent. The agents of a node use the same port one after the other, so a call-back for one that has
/// given up can reach the next. Duet's programs therefore name the run in their challenges.
struct RunName {
  std::uint8_t operation = 0;
  std::uint32_t seqno = 0;
  friend bool operator==(const RunName&, const RunName&) = default;
};
/// Overwrites 13 of the random bytes, from offset 8.
void name_run(Block& challenge, const RunName& run);
/// Empty for a challenge of the originals.
[[nodiscard]] std::optional<RunName> named_run(const Block& challenge);

/// The response to a challenge. Precondition: type is not none (invariant).
[[nodiscard]] Block respond(const Secret& secret, HashType type, const Block& challenge);

/// True if `response` is the right one, in constant time over all 64 bytes.
[[nodiscard]] bool response_is_right(const Secret& secret, HashType type, const Block& challenge,
                                     const Block& response);

}  // namespace duet::xvm
