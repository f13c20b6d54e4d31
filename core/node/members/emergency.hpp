// SPDX-License-Identifier: Apache-2.0
// EmergencyCommands: an administrator tells one node that the peer is off (E6), must not be fenced (S3b), or has the
// right configuration (S3d). None of this needs the stream.
#pragma once

#include "core/node/members/fence_facts.hpp"

namespace duet::node {

class EmergencyCommands : public Component {
 public:
  EmergencyCommands(Services& services, EvidenceLog& evidence, FenceFacts& facts)
      : Component{services}, fencer_{services.fencer}, evidence_{evidence}, facts_{facts} {}

  void confirm_fenced(ClientId client, NodeId target);
  void cancel_fencing(ClientId client, AdminRequest request, NodeId target);
  void give_up_branch(ClientId client, const AdminRequest& request);

 private:
  [[nodiscard]] bool is_responding(NodeId node) const;

  Fencer& fencer_;
  EvidenceLog& evidence_;
  FenceFacts& facts_;
};

}  // namespace duet::node
