// SPDX-License-Identifier: Apache-2.0
// ShutdownProtocol: a clean leave. First everything managed leaves this node, then the peer records that durably with
// what was left running (E5), and then the process ends. Both sides of it are here.
#pragma once

#include <optional>
#include <string>

#include "core/node/attributes.hpp"
#include "core/node/evidence.hpp"
#include "core/node/local_resources.hpp"

namespace duet::node {

class ShutdownProtocol : public Component {
 public:
  ShutdownProtocol(Services& services, const LocalResources& resources, AttributeStore& attributes,
                   EvidenceLog& evidence)
      : Component{services}, resources_{resources}, attributes_{attributes}, evidence_{evidence} {}

  void begin();
  void poll();
  void apply(StateWriter& writer, NodeId sender, const LeaveWanted& wanted);
  void apply(NodeId sender, const CleanLeave& leave);
  void apply(const LeaveRecorded& recorded);
  /// If the peer's clean leave is durable here, only the message that says so was lost with the ring.
  void peer_left_group(NodeId node);
  /// The peer is back and may run things again, and its join removes the record of its leave from the disk.
  void peer_returned();

  void on_new_epoch() override;
  /// It went down during its leave, and that evidence is newer.
  void on_peer_down(const Evidence& /*evidence*/) override { recorded_.reset(); }
  void check() const override;

 private:
  /// False: the process has ended.
  [[nodiscard]] bool keeps_trying();
  void send_clean_leave();
  void record_leave(NodeId node, const CleanLeave& leave);

  const LocalResources& resources_;
  AttributeStore& attributes_;
  EvidenceLog& evidence_;
  // This node's leave.
  Instant began_;
  Instant deadline_;               ///< at which the process ends without a clean leave
  bool wish_sent_ = false;         ///< LeaveWanted, in the current epoch
  bool clean_leave_sent_ = false;  ///< CleanLeave, in the current epoch
  bool left_first_ = false;        ///< its CleanLeave came before the peer's, so it records none for the peer
  // The peer's leave.
  std::string recording_;             ///< the id of the evidence that is in the write queue
  std::optional<Evidence> recorded_;  ///< durable and announced, but not applied yet
};

}  // namespace duet::node
