// SPDX-License-Identifier: Apache-2.0
// DlmRequests: answers dlm_stonith, the program through which dlm_controld asks to have the peer fenced. While the
// peer may still hold locks, the request is published in this node's heartbeat.
#pragma once

#include <optional>

#include "core/node/turns.hpp"

namespace duet::node {

class DlmRequests : public Component {
 public:
  DlmRequests(Services& services, const Heartbeat& heartbeat, FenceTurns& turns)
      : Component{services}, heartbeat_{heartbeat}, turns_{turns} {}

  /// Succeeds if the peer's last boot that ran DLM holds no locks. The caller repeats its request until then.
  void ask(ClientId client, NodeId target);
  void poll();
  /// Returns the local dlm_controld's pending request to fence the peer, if any. duetd sends it with each heartbeat.
  [[nodiscard]] const std::optional<DlmRequest>& report() const { return report_; }

 private:
  void withdraw();
  void watch_for_return(NodeId peer);

  struct Asked {
    Instant first;
    Instant last;
  };
  const Heartbeat& heartbeat_;
  FenceTurns& turns_;
  std::optional<BootId> ran_dlm_;  ///< the peer's last boot that may have run DLM, until DLM is told of its end
  /// The id of the peer's fencing or clean-leave record, saved while the peer is outside corosync's membership.
  std::string gone_evidence_;
  /// The id of a fencing or clean-leave record that no longer proves that the peer holds no locks: the peer has since
  /// rejoined corosync, and may run dlm_controld without duetd.
  std::optional<std::string> outdated_evidence_;
  std::optional<Asked> asked_;
  std::optional<DlmRequest> report_;
};

}  // namespace duet::node
