// SPDX-License-Identifier: Apache-2.0
// DlmRequests: answers DLM's fence program, and reports a request that evidence does not answer to the peer.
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
  /// Returns DLM's open request, which this node sends with its heartbeat.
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
  std::string gone_evidence_;      ///< the id of the peer's evidence when corosync last lacked the peer
  /// The id of the evidence after which corosync has seen the peer again. That boot may run DLM without duetd.
  std::optional<std::string> outdated_evidence_;
  std::optional<Asked> asked_;
  std::optional<DlmRequest> report_;
};

}  // namespace duet::node
