// SPDX-License-Identifier: Apache-2.0
// DlmRequests: answers dlm_stonith, the program through which dlm_controld asks to have the peer fenced. While the
// peer may still hold locks, the request is published in this node's heartbeat.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/node/base/turns.hpp"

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
  /// Returns warnings for `duet status` if a resource that uses the lock manager DLM is not ordered after the DLM
  /// resource, or has too short a monitor timeout.
  [[nodiscard]] std::vector<std::string> warnings() const;

 private:
  void withdraw();
  void watch_evidence(NodeId peer);

  struct Asked {
    Instant first;
    Instant last;
  };
  /// Tracks whether the other node's last fencing or clean leave still proves that this other node holds no DLM locks.
  struct WatchedEvidence {
    std::string id;
    Instant known_since;
    bool peer_was_gone = false;
    /// True if the other node has run corosync after that fencing or leave, and so may have started DLM without duetd.
    bool is_outdated = false;
  };
  const Heartbeat& heartbeat_;
  FenceTurns& turns_;
  std::optional<BootId> ran_dlm_;  ///< the peer's last boot that may have run DLM, until DLM is told of its end
  WatchedEvidence evidence_;
  std::optional<Asked> asked_;
  std::optional<DlmRequest> report_;
};

}  // namespace duet::node
