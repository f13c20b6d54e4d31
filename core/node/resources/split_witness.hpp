// SPDX-License-Identifier: Apache-2.0
// SplitWitness: whether this node hears other machines while it misses its peer. A node that is cut off with its
// carrier up hears nobody, takes over, and must not keep the service at its return (S26).
#pragma once

#include <vector>

#include "core/node/resources/address_questions.hpp"

namespace duet::node {

class SplitWitness : public Component {
 public:
  explicit SplitWitness(Services& services) : Component{services}, hardware_{services.peer_hardware} {}

  /// Call in each poll while the peer is missed. The neighbours on the interfaces of these addresses are asked.
  void ask(const std::vector<FloatingAddress>& addresses);
  void heard(const AddressesHeard& reply);
  /// Most questions decide, because a node that was cut off hears everybody just before it rejoins.
  [[nodiscard]] bool has_heard_others() const { return answered_ > 1 && answered_ > unanswered_; }
  void forget() { answered_ = unanswered_ = 0; }

 private:
  const PeerHardware& hardware_;
  std::uint64_t question_ = question_base(Asker::witness);
  Instant next_question_;
  std::uint64_t answered_ = 0;
  std::uint64_t unanswered_ = 0;
};

}  // namespace duet::node
