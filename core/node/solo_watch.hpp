// SPDX-License-Identifier: Apache-2.0
// SoloWatch: notices that a peer which was declared down is alive. A node in solo multicasts nothing, so it ends its
// process, and the hello of the next one tells the peer (S6).
#pragma once

#include <optional>

#include "core/node/component.hpp"

namespace duet::node {

class SoloWatch : public Component {
 public:
  explicit SoloWatch(Services& services) : Component{services} {}

  /// For each message of the peer. True: the boot that was declared down keeps talking.
  [[nodiscard]] bool disproves_evidence(const StreamMessage& message);
  /// If a device has called both nodes off, both are silent. But corosync would give up a machine that is off.
  void poll();

  void on_solo() override { first_message_.reset(); }
  void on_pause() override { member_since_.reset(); }

 private:
  [[nodiscard]] std::optional<NodeId> fenced_member();

  std::optional<Instant> first_message_;  ///< of that boot since solo began
  std::optional<Instant> member_since_;   ///< the fenced peer has been in the group since then, without a pause here
};

}  // namespace duet::node
