// SPDX-License-Identifier: Apache-2.0
// StreamReceiver: notes what the arrival of a message shows, and decides whether it is applied now, later or never.
#pragma once

#include <functional>

#include "core/node/base/solo_watch.hpp"
#include "core/node/fencing/notices.hpp"
#include "core/node/members/members.hpp"

namespace duet::node {

class StreamReceiver : public Component {
 public:
  /// Gives a message to the component that applies it.
  using Route = std::function<void(const StreamMessage&)>;

  StreamReceiver(Services& services, MessageFilter& filter, Heartbeat& heartbeat, SoloWatch& solo,
                 ConfigReplicator& commits, PowerStateCheck& power, SnapshotTransfer& snapshots, JoinProtocol& join,
                 MembershipChanges& members, Route route)
      : Component{services},
        fencer_{services.fencer},
        filter_{filter},
        heartbeat_{heartbeat},
        solo_{solo},
        commits_{commits},
        power_{power},
        snapshots_{snapshots},
        join_{join},
        members_{members},
        route_{std::move(route)} {}

  /// Handles a message from corosync.
  void receive(StateWriter& writer, const StreamMessage& message);
  void receive_unreadable(StateWriter& writer, const MessageRefused& refused);
  /// Delivers a message that was sent in solo, or that was received earlier and had to wait.
  void deliver(StateWriter& writer, const StreamMessage& message);

 private:
  void note_own(const StreamMessage& message);
  void note_from_peer(StateWriter& writer, const StreamMessage& message);
  /// Why this process must end and join again; empty if it need not.
  [[nodiscard]] std::string reason_to_rejoin(const StreamMessage& message);
  void apply(StateWriter& writer, const StreamMessage& message);

  Fencer& fencer_;
  MessageFilter& filter_;
  Heartbeat& heartbeat_;
  SoloWatch& solo_;
  ConfigReplicator& commits_;
  PowerStateCheck& power_;
  SnapshotTransfer& snapshots_;
  JoinProtocol& join_;
  MembershipChanges& members_;
  Route route_;
};

}  // namespace duet::node
