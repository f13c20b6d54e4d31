// SPDX-License-Identifier: Apache-2.0
// ShutdownProtocol: a clean leave. First everything managed leaves this node, then the peer records that durably with
// what was left running (E5), and then the process ends. Both sides of it are here.
#pragma once

#include <optional>
#include <string>

#include "core/node/base/heartbeat.hpp"
#include "core/node/config/attributes.hpp"
#include "core/node/config/local_resources.hpp"
#include "core/node/fencing/evidence.hpp"

namespace duet::node {

class ShutdownProtocol : public Component {
 public:
  ShutdownProtocol(Services& services, const Heartbeat& heartbeat, const LocalResources& resources,
                   AttributeStore& attributes, EvidenceLog& evidence)
      : Component{services},
        heartbeat_{heartbeat},
        resources_{resources},
        attributes_{attributes},
        evidence_{evidence} {}

  void begin();
  void poll();
  void apply(StateWriter& writer, NodeId sender, const LeaveWanted& wanted);
  void apply(NodeId sender, const CleanLeave& leave);
  void apply(const LeaveRecorded& recorded);
  /// If the peer's clean leave is durable here, only the message that says so was lost with the ring.
  void peer_left_group(NodeId node);
  /// The peer is back and may run resources again. Its join removes the record of its leave from the disk.
  void peer_returned();
  /// See NodeCore::farewell().
  [[nodiscard]] bool bids_farewell() const;

  void on_new_epoch() override;
  /// The peer went down during its leave, so this evidence supersedes the recorded leave.
  void on_peer_down(const Evidence& /*evidence*/) override { recorded_.reset(); }
  void check() const override;

 private:
  /// Returns false if the process has ended.
  [[nodiscard]] bool keeps_trying();
  [[nodiscard]] bool awaits_long_stop() const;
  [[nodiscard]] Instant end_of_stops() const;
  void send_clean_leave();
  void record_leave(NodeId node, const CleanLeave& leave);

  const Heartbeat& heartbeat_;
  const LocalResources& resources_;
  AttributeStore& attributes_;
  EvidenceLog& evidence_;
  // This node's leave.
  Instant began_;
  Instant deadline_;               ///< when the process ends without a clean leave
  bool wish_sent_ = false;         ///< LeaveWanted was sent in the current epoch
  bool clean_leave_sent_ = false;  ///< CleanLeave was sent in the current epoch
  bool left_first_ = false;        ///< this node's CleanLeave came first, so it does not record the peer's
  bool is_recorded_ = false;       ///< the peer has stored the leave, and this process has ended at that news
  // The peer's leave.
  std::string recording_;             ///< the id of the evidence that is in the write queue
  std::optional<Evidence> recorded_;  ///< durable and announced, but not applied yet
};

}  // namespace duet::node
