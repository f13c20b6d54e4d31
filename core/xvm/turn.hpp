// SPDX-License-Identifier: Apache-2.0
// A status request can ask the host for the turn to fence (0060-turn-from-the-host.md). A host that does not
// know turns ignores that, and answers "on".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace duet::xvm {

/// The agent's parameter, as in turn=own:5. The answer is the agent's exit code.
inline constexpr const char* turn_parameter = "turn";

struct TurnQuestion {
  /// The numbers are those of the wire.
  enum class Kind : std::uint8_t {
    ready = 1,  ///< could the host give the turn? It gives none
    own,        ///< the domain asks for itself
    peer,       ///< the domain's peer asks
  };
  Kind kind = Kind::ready;
  std::uint8_t seconds = 0;  ///< the fencing delay, for which a turn lasts; not 0
  friend bool operator==(const TurnQuestion&, const TurnQuestion&) = default;
};

/// The value of turn_parameter.
[[nodiscard]] std::string to_string(const TurnQuestion& question);
[[nodiscard]] std::optional<TurnQuestion> parse_turn_question(std::string_view text);

}  // namespace duet::xvm
