// SPDX-License-Identifier: Apache-2.0
// SoloWatch: detects that a peer which was declared down is alive. A node in solo multicasts nothing, so duetd exits,
// and the hello of the restarted duetd informs the peer (S6).
#pragma once

#include <optional>

#include "core/node/services/component.hpp"

namespace duet::node {

class SoloWatch : public Component {
 public:
  explicit SoloWatch(Services& services) : Component{services} {}

  /// Call for each message of the peer. Returns true if the boot that was declared down keeps sending.
  [[nodiscard]] bool disproves_evidence(const StreamMessage& message);
  /// If a device has wrongly reported both nodes as off, neither sends messages. Corosync would drop a machine that is
  /// really off, so this checks whether the fenced peer stays a member.
  void poll();

  void on_solo() override { first_message_.reset(); }
  void on_pause() override { member_since_.reset(); }

 private:
  [[nodiscard]] std::optional<NodeId> fenced_member();

  std::optional<Instant> first_message_;  ///< the first message, since solo began, of the boot declared down
  std::optional<Instant> member_since_;   ///< the fenced peer has been in the group since then, without a pause here
};

}  // namespace duet::node
