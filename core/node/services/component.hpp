// SPDX-License-Identifier: Apache-2.0
// The services that all components of a node share, and the base class that gives access to them.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/executor/executor.hpp"
#include "core/fencing/fencer.hpp"
#include "core/fencing/unfencer.hpp"
#include "core/node/services/group_channel.hpp"
#include "core/node/services/local_config.hpp"
#include "core/node/services/peer_hardware.hpp"
#include "core/node/services/peer_tracker.hpp"
#include "core/node/services/story.hpp"

namespace duet::node {

/// Identifies a connection of the local IPC in an Answer.
using ClientId = std::uint64_t;

/// Each member uses only those before it.
struct Services {
  Services(const ClusterState& shared, NodeIdentity identity, const StoreImage& stored,
           std::vector<ClusterEvent> earlier_events)
      : step{std::move(identity)},
        state{shared},
        events{observers, step, std::move(earlier_events)},
        config(observers, step, plan_status, state, writes, stored) {}

  Observers observers;
  StepContext step;
  PlanStatus plan_status;
  const ClusterState& state;
  WriteQueue writes{observers, step, state};
  EventLog events;
  LocalConfig config;
  CorosyncView view;
  GroupChannel channel{observers, step, state, view};
  PeerTracker peer{observers, step};
  // A component that needs one of the following services keeps its own reference.
  PeerHardware peer_hardware;
  Executor executor;
  Fencer fencer;
  Unfencer unfencer;
  FenceRuns fence_runs;
};

/// A part of a node with one job and private state. Apart from the services, it calls only components that were
/// constructed before it (core/node/parts.hpp). It reaches later components through return values or Observer hooks.
class Component : public Observer {
 protected:
  explicit Component(Services& services)
      : Observer{services.observers},
        observers_{services.observers},
        step_{services.step},
        plan_status_{services.plan_status},
        state_{services.state},
        writes_{services.writes},
        events_{services.events},
        config_{services.config},
        view_{services.view},
        channel_{services.channel},
        peer_{services.peer} {}

  [[nodiscard]] NodeId self() const { return step_.identity().id; }
  [[nodiscard]] Instant now() const { return step_.now(); }
  [[nodiscard]] std::string name_of(NodeId node) const { return config_.effective().node_name(node); }
  /// A successful reply, with the position of the committed configuration.
  [[nodiscard]] AdminReply new_reply() const { return {std::nullopt, config_.entry().position, {}, {}}; }
  void answer(ClientId client, AdminReply reply) { step_.emit(Answer{client, std::move(reply)}); }
  void answer_error(ClientId client, Error error) {
    answer(client, {std::move(error), config_.entry().position, {}, {}});
  }

  const Observers& observers_;
  StepContext& step_;
  PlanStatus& plan_status_;
  const ClusterState& state_;  ///< changed only through a StateWriter
  WriteQueue& writes_;
  EventLog& events_;
  LocalConfig& config_;
  CorosyncView& view_;
  GroupChannel& channel_;
  PeerTracker& peer_;
};

}  // namespace duet::node
