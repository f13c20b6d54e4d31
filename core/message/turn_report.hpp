// SPDX-License-Identifier: Apache-2.0
// Whether a node takes its turn to fence from its host, and why not (ADR 0060).
#pragma once

#include <cstdint>

namespace duet {

/// The numbers are those of the wire.
enum class TurnState : std::uint8_t {
  unknown,
  promised,
  no_device,  ///< no agent of the node's fence devices can ask for turns
  older_peer,
  delay_is_set,
  devices_have_delays,
  delay_is_changing,
  host_is_silent,
  host_lacks_turns,
  host_withholds,  ///< for one fencing delay after a start of duet-virtd or of the node, or after a migration
};

struct TurnReport {
  TurnState state = TurnState::unknown;
  /// With `promised`: the sender gives no order in slot 0 without a turn from the host that has this outlet_digest().
  std::uint64_t outlet = 0;
  friend bool operator==(const TurnReport&, const TurnReport&) = default;
};

}  // namespace duet
