// SPDX-License-Identifier: Apache-2.0
// JoinProtocol: the first half of a join (replication.md 6). Each node says hello in a new view, and both choose the
// same donor from the hellos. The donor's state becomes the common one.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/node/base/self_fence.hpp"
#include "core/node/members/join_report.hpp"
#include "core/node/members/leave.hpp"
#include "core/node/members/snapshots.hpp"
#include "core/node/services/older_peer.hpp"

namespace duet::node {

class JoinProtocol : public Component {
 public:
  JoinProtocol(Services& services, Heartbeat& heartbeat, FenceTurns& turns, SelfFence& self_fence,
               ConfigReplicator& commits, FencingCauses& causes, ManualFencing& manual, EvidenceLog& evidence,
               ShutdownProtocol& shutdown, JoinReporter& reporter, SnapshotTransfer& snapshots)
      : Component{services},
        fencer_{services.fencer},
        heartbeat_{heartbeat},
        turns_{turns},
        self_fence_{self_fence},
        commits_{commits},
        causes_{causes},
        manual_{manual},
        evidence_{evidence},
        shutdown_{shutdown},
        reporter_{reporter},
        snapshots_{snapshots} {}

  /// Forgets the join of the previous view.
  void abort();
  void abort_snapshot() { snapshots_.abort(); }
  /// Sends a hello if the view contains the peer. A node that is alone is its own donor.
  void begin(StateWriter& writer);
  /// The last hello of a view can end in a refusal; the caller must then part from the peer. Such a join is one that
  /// is cut after the hellos: each node knows what the other one may run, so at most one of them continues alone.
  [[nodiscard]] std::optional<VersionRefusal> apply(StateWriter& writer, const StreamMessage& message,
                                                    const Hello& hello);
  [[nodiscard]] bool has_hello_of(NodeId node) const { return hellos_.contains(node); }
  [[nodiscard]] bool has_hello_of_other_boot(NodeId node, const BootId& boot) const;

  /// A hello is sent once for each view, so it must not be lost while the own boot is unknown.
  void keep_for_later(const StreamMessage& hello) { early_.push_back(hello); }
  [[nodiscard]] std::vector<StreamMessage> take_early_hellos() { return std::exchange(early_, {}); }

  void add_use(ResourceUse& use) const override { use.messages += early_.size(); }
  void check() const override;

 private:
  struct Greeting {
    Incarnation incarnation;
    Hello hello;
  };
  [[nodiscard]] Hello own_hello();
  /// Records this run of duetd (its incarnation) in the shared state. Returns true if it was not recorded there yet.
  bool enter_own_incarnation(StateWriter& writer);
  [[nodiscard]] NodeId choose_donor() const;
  [[nodiscard]] std::uint16_t common_level() const;
  void become_joiner(StateWriter& writer, NodeId donor);
  void become_donor(StateWriter& writer, bool is_refused);
  void welcome(StateWriter& writer, NodeId node, const Greeting& greeting);

  Fencer& fencer_;
  Heartbeat& heartbeat_;
  FenceTurns& turns_;
  SelfFence& self_fence_;
  ConfigReplicator& commits_;
  FencingCauses& causes_;
  ManualFencing& manual_;
  EvidenceLog& evidence_;
  ShutdownProtocol& shutdown_;
  JoinReporter& reporter_;
  SnapshotTransfer& snapshots_;
  std::map<NodeId, Greeting> hellos_;  ///< of the current view
  std::vector<StreamMessage> early_;   ///< hellos of the current view; empty once the own boot is known
};

}  // namespace duet::node
