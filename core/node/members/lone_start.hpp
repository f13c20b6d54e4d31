// SPDX-License-Identifier: Apache-2.0
// LoneStart: with the property lone-start, ends corosync's wait for the peer, as `duet quorum unblock` does. That is no
// evidence: the peer is then fenced for cause (e).
#pragma once

#include "core/node/members/fence_facts.hpp"

namespace duet::node {

class LoneStart : public Component {
 public:
  LoneStart(Services& services, const FenceFacts& facts) : Component{services}, facts_{facts} {}

  void poll();
  /// Why this node waits although the property is set; else empty.
  [[nodiscard]] const std::string& warning() const { return warning_; }

 private:
  void set_warning(std::string text);

  const FenceFacts& facts_;
  std::string warning_;
  std::optional<Instant> next_request_;  ///< set while corosync waits although it was asked not to
};

}  // namespace duet::node
