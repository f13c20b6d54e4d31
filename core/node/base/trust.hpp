// SPDX-License-Identifier: Apache-2.0
// MessageFilter: which messages of the stream count, and which senders are blocked (SEC-CPG 2, SEC-CPG 4).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

class MessageFilter : public Component {
 public:
  struct Block {
    NodeId by;         ///< the node that could not read the other one's messages
    std::string text;  ///< for the log and the status
  };

  explicit MessageFilter(Services& services) : Component{services} {}

  /// Call for each message from corosync before anything else records it, so that a foreign sender leaves no trace and
  /// no message counts twice. Returns false if the message was rejected.
  [[nodiscard]] bool admit(const StreamMessage& message);
  /// Whether the message belongs to the current view, epoch and incarnation. If not, it is rejected.
  [[nodiscard]] bool is_current(const StreamMessage& message);
  void reject(const StreamMessage& message, const std::string& why);
  /// The sender's next incarnation may reuse a number, because a reinstalled duetd resets its start counter.
  void sender_left(NodeId node) { newest_.erase(node); }

  /// Returns true if the sender has sent too many unreadable messages and must be blocked.
  [[nodiscard]] bool count_unreadable(NodeId sender);
  [[nodiscard]] bool had_unreadable_in_this_view(NodeId sender) const;
  void block(NodeId node, Block block);
  /// Accepts messages again from blocked nodes that have left or rejoined corosync's group. Returns that group's
  /// membership without the nodes that stay blocked.
  [[nodiscard]] ViewChanged without_blocked(const ViewChanged& view);
  void unblock_all();
  [[nodiscard]] const std::map<NodeId, Block>& blocked() const { return blocked_; }
  /// A node sends no hello to a node that it blocks. After a hello, its block was a late one for an earlier duetd.
  [[nodiscard]] bool lifts_block(const StreamMessage& message) const;

  void check() const override;

 private:
  struct Newest {
    Incarnation incarnation;
    std::uint64_t sequence = 0;
  };
  [[nodiscard]] bool is_duplicate(const StreamMessage& message);
  /// Null if the message is acceptable.
  [[nodiscard]] const char* reason_to_reject(const StreamMessage& message);

  /// The newest message, applied or not, of each sender's recent incarnations. The latest to send is at the end.
  std::map<NodeId, std::vector<Newest>> newest_;
  std::map<NodeId, std::vector<Instant>> unreadable_;  ///< when unreadable messages arrived; no list is empty
  std::map<NodeId, Block> blocked_;                    ///< until the node leaves the group
};

}  // namespace duet::node
