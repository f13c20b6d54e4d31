// SPDX-License-Identifier: Apache-2.0
// What one duetd leaves for the next one of the same boot: its observations of the peer, which the ledger lacks.
#pragma once

#include <optional>
#include <vector>

#include "core/model/state/state.hpp"

namespace duet {

struct Handover {
  /// The members of FenceTurns, which decide this node's slot in a fencing race.
  struct Turn {
    std::optional<bool> favoured;
    std::optional<bool> peer_was_favoured;
    bool ring_stalled = false;
    std::optional<Instant> lost_at;  ///< the next three members apply only if this one is set
    Instant in_time_until;
    bool after_timeout = false;
    bool seen_since_loss = false;
    std::uint32_t agreed_delay_s = 0;   ///< see LearntDelay; 0: none
    std::uint64_t promised_outlet = 0;  ///< see HostTurn; 0: none
    friend bool operator==(const Turn&, const Turn&) = default;
  };

  Incarnation author;
  Instant written;  ///< rounded down, so that the handover changes seldom
  BootId peer_boot;
  bool machine_lost = false;  ///< false: corosync still saw the peer's machine
  bool had_common_join = false;
  Turn turn;
  std::vector<ObjectId> not_on_peer;  ///< resources that the peer neither runs nor can have been told to start
  std::optional<SbdReport> peer_sbd;  ///< the last report of a lost peer, if a fencing may rely on it
  std::vector<ObjectId> instances;    ///< the clones that run here, or ran here when the peer was lost
  std::vector<ObjectId> took_over;    ///< resources that this node has started without evidence (S26)
  std::vector<std::uint64_t> peer_hardware;
  friend bool operator==(const Handover&, const Handover&) = default;
};

}  // namespace duet
