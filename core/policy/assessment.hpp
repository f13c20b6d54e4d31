// SPDX-License-Identifier: Apache-2.0
// Stage 1 of a decision: what is known of each resource on each node, and what failures and options demand before
// anything is placed. It is computed once; the later stages only read it.
#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/policy/picture.hpp"

namespace duet::policy {

/// What the node's last operations found.
enum class Presence : std::uint8_t {
  unreported,  ///< the node is absent or has not reported yet, so what was found earlier does not count
  stopped,     ///< or not probed yet
  leftover,    ///< seen stopped, but a stop must run before it starts again
  running,
  degraded,  ///< it runs, but with old parameters, after a failed stop, or while a stop is in progress
  failed,
};

/// Who may start and stop the resource on that node. If several apply, the first of these counts.
enum class Control : std::uint8_t {
  unmanaged,  ///< is-managed=false, or maintenance
  blocked,
  node_being_fenced,  ///< its stop is implied, and never attempted
  managed,
};

/// Why a copy keeps the resource from starting on another node (S1, S10).
enum class Claim : std::uint8_t {
  none,
  active,       ///< or being started or stopped
  unconfirmed,  ///< not seen active, but not proven stopped
  unreachable,  ///< the same on a node that cannot be probed
  unprobed,     ///< it may have run while that node was alone
  unreported,
  to_be_fenced,  ///< of an instance for another node: shared storage must not be used until then
};

/// Why the resource cannot start on this very node, in the order in which they are reported.
enum class StartBlocker : std::uint8_t {
  no_fencing,
  unsafe,
  fork,
  deletion,
  clone_removal,
  no_quorum,
  node_joining,
  to_be_fenced,
  unprobed,
  must_stop,
};
inline constexpr std::size_t start_blocker_count = static_cast<std::size_t>(StartBlocker::must_stop) + 1;

/// A resource on a node.
struct Copy {
  const ResourceOnNode* state = nullptr;  ///< never null
  Presence presence = Presence::unreported;
  Control control = Control::managed;
  /// On a node that reports. A live migration is a stop on its source and a start on its target.
  std::optional<Action> in_progress;
  bool needs_reload = false;  ///< it runs with old parameters, and its agent may be able to take the new ones
  bool needs_probe = false;   ///< on a node that reports; independent of `presence`
  /// What needs it may run: it is running, or it is degraded and nobody is going to restart it.
  bool serves = false;
  /// It is active or starting here, or was here last and is nowhere else. For stickiness and ties.
  bool is_current = false;
  bool is_suspected = false;  ///< is_suspected_copy(): the copy is stopped without effect on the other node
  Claim claim = Claim::none;
  std::bitset<start_blocker_count> start_blockers;

  [[nodiscard]] bool is_active() const { return presence >= Presence::running; }
  /// A stop must run here before the resource can start anywhere.
  [[nodiscard]] bool occupies() const { return presence >= Presence::leftover; }
  [[nodiscard]] bool is_unmanaged() const { return control == Control::unmanaged; }
  /// Only an administrator can make it stop.
  [[nodiscard]] bool is_manual() const { return control <= Control::blocked; }
  /// A start or stop was ordered and has not ended, whether or not the node reports.
  [[nodiscard]] bool is_changing() const { return state->pending && state->pending->action != Action::probe; }
};

struct NodeStatus {
  bool to_be_fenced = false;    ///< no operation runs there, and its resources end with it
  std::optional<Why> obstacle;  ///< why nothing may be placed there
  std::string obstacle_fix;     ///< the command that ends it; may be empty
};

struct ResourceStatus {
  std::optional<Why> nowhere;  ///< why it must not run on any node
  std::string nowhere_fix;
  std::optional<Why> blocked;        ///< why no operation runs until an administrator acts
  bool is_manual = false;            ///< blocked, or unmanaged on all nodes
  bool is_active = false;            ///< on any node
  bool is_active_on_member = false;  ///< on a node that has joined
  /// A node that has not joined, and where it was seen running, or ran last and may still run. It counts as being there
  /// until a probe or evidence says otherwise. Empty if a joined node runs or starts it.
  std::optional<std::size_t> holder;
  /// The node that the policy cannot move it from: it is active and manual there, or that node is its holder.
  std::optional<std::size_t> pinned;

  [[nodiscard]] bool is_blocked_by(Reason reason) const { return blocked && blocked->reason == reason; }
};

/// Resources and nodes have the indexes of the picture.
struct Assessment {
  const Picture& picture;
  std::vector<NodeStatus> nodes;
  std::vector<ResourceStatus> resources;
  std::vector<Copy> copies;  ///< see at()
  std::vector<FenceDemand> fences;

  [[nodiscard]] const Copy& at(std::size_t resource, std::size_t node) const {
    return copies[resource * nodes.size() + node];
  }
  [[nodiscard]] Copy& at(std::size_t resource, std::size_t node) { return copies[resource * nodes.size() + node]; }
  /// On any node.
  [[nodiscard]] bool is_in_progress(std::size_t resource, Action action) const;
};

/// The picture must outlive the result.
[[nodiscard]] Assessment assess(const Picture& picture);

}  // namespace duet::policy
