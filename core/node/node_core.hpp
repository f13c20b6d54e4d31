// SPDX-License-Identifier: Apache-2.0
// NodeCore: decides for one node. Routes events to replica, executor and fencing, asks the policy, and returns
// commands.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/message/handover.hpp"
#include "core/node/services/events.hpp"

namespace duet {

struct Plan;
struct PolicyInput;

/// Reads no clock, random source, file, socket or environment; owns no thread. Equal events give equal commands (S16).
class NodeCore {
 public:
  /// `events`: those of earlier incarnations, ascending; new ones continue their numbers.
  NodeCore(NodeIdentity identity, StoreImage stored, std::vector<ClusterEvent> events = {});
  ~NodeCore();
  NodeCore(const NodeCore&) = delete;
  NodeCore& operator=(const NodeCore&) = delete;

  /// Feeds one event at boot time `now` (never decreasing) and civil time `wall` (display only). Returns what must be
  /// done, in order. Never blocks; at most 1 ms for 100 resources.
  [[nodiscard]] std::vector<Command> step(Instant now, WallTime wall, const Event& event);
  /// When TimePassed is wanted next; nullopt = only on events. The driver arms exactly one timer.
  [[nodiscard]] std::optional<Instant> next_wakeup() const;

  /// Gives the core what the last duetd has left. Only before the first step.
  void inherit(Handover handover);
  /// What the next duetd may inherit. After each step the driver must replace the stored handover by this one before it
  /// performs a command: an older one could deny that a resource has moved.
  [[nodiscard]] std::optional<Handover> handover();
  /// Set when this process has ended with a clean leave that the peer may renew after a boot. The driver stores it in
  /// place of the handover, where each duetd erases it before its first step.
  [[nodiscard]] std::optional<Incarnation> farewell() const;
  /// No operation is under way or ready on any node, so nothing waits for this process.
  [[nodiscard]] bool is_idle();

  /// For the local IPC and for status; `generation` grows with each change.
  [[nodiscard]] ClusterView view(Instant now, WallTime wall) const;
  /// A fencing that has no cause yet, and so is not in view(): it begins when startup-fence-wait is over.
  [[nodiscard]] std::optional<FencingProgress> startup_wait(Instant now) const;
  [[nodiscard]] Duration fencing_delay() const;
  [[nodiscard]] std::uint64_t generation() const;
  [[nodiscard]] HistoryReply history(const GetHistory& wanted) const;
  [[nodiscard]] std::vector<ClusterEvent> events(std::uint64_t newer_than) const;
  /// Digest of the shared state; equal on joined nodes at the same place of the stream (S16).
  [[nodiscard]] std::uint64_t state_digest() const;
  /// Lengths of all that could grow, by name (S22): the text of a TraceKind::resource_use.
  [[nodiscard]] TraceText resource_use() const;
  [[nodiscard]] const ClusterState& state() const;
  [[nodiscard]] const ConfigEntry& committed() const;
  /// Aborts if an invariant of the shared state or of a component is broken. The simulator and the unit tests call it
  /// after every step.
  void check() const;
  /// For the simulator: `watcher` sees each plan that this node makes, during step(). It must not call the core.
  void watch_plans(std::function<void(const PolicyInput&, const Plan&)> watcher);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace duet
