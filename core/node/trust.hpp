// SPDX-License-Identifier: Apache-2.0
// MessageFilter: which messages of the stream count, and which senders are blocked (SEC-CPG 2, SEC-CPG 4).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/node/component.hpp"

namespace duet::node {

class MessageFilter : public Component {
 public:
  struct Block {
    NodeId by;         ///< the node that could not read the other one's messages
    std::string text;  ///< for the log and the status
  };

  explicit MessageFilter(Services& services) : Component{services} {}

  /// For each message from corosync, before anything else is remembered of it: a foreign sender leaves no trace, and no
  /// message counts twice. False: it was rejected.
  [[nodiscard]] bool admit(const StreamMessage& message);
  /// Whether it belongs to the current view, epoch and incarnation. False: it was rejected.
  [[nodiscard]] bool is_current(const StreamMessage& message);
  void reject(const StreamMessage& message, const std::string& why);
  /// Its next incarnation may have the same number, because a reinstalled duetd counts its starts from the beginning.
  void sender_left(NodeId node) { newest_.erase(node); }

  /// True: that was one too many, and the sender must be blocked.
  [[nodiscard]] bool count_unreadable(NodeId sender);
  [[nodiscard]] bool had_unreadable_in_this_view(NodeId sender) const;
  void block(NodeId node, Block block);
  /// A node that has left or joined anew gets a new chance. Returns the view without the nodes that stay blocked.
  [[nodiscard]] ViewChanged without_blocked(const ViewChanged& view);
  void unblock_all();
  [[nodiscard]] const std::map<NodeId, Block>& blocked() const { return blocked_; }
  /// A node says no hello to one that it blocks. So its block was meant for an earlier duetd, and arrived late.
  [[nodiscard]] bool lifts_block(const StreamMessage& message) const;

  void check() const override;

 private:
  struct Newest {
    Incarnation incarnation;
    std::uint64_t sequence = 0;
  };
  [[nodiscard]] bool is_duplicate(const StreamMessage& message);
  /// Null: there is no reason.
  [[nodiscard]] const char* reason_to_reject(const StreamMessage& message);

  /// The newest message of each sender's last incarnations, applied or not. The one that spoke last is at the end.
  std::map<NodeId, std::vector<Newest>> newest_;
  std::map<NodeId, std::vector<Instant>> unreadable_;  ///< when such messages arrived; no list is empty
  std::map<NodeId, Block> blocked_;                    ///< until the node leaves the group
};

}  // namespace duet::node
