// SPDX-License-Identifier: Apache-2.0
// Stage 1 of a decision: what is known of each resource on each node, and what failures and options demand before
// anything is placed. It is computed once; the later stages only read it.
#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/policy/check_state.hpp"
#include "core/policy/picture.hpp"

namespace duet::policy {

/// What the node's last operations found.
enum class Presence : std::uint8_t {
  unreported,  ///< the node is absent or has not reported yet, so what was found earlier does not count
  stopped,     ///< seen stopped, or not probed yet
  leftover,    ///< seen stopped, but a stop must run before the next start
  running,
  degraded,  ///< running, but with old parameters, after a failed stop, or while a stop is in progress
  failed,
};

/// Who may start and stop the resource on that node. If several apply, the first of these counts.
enum class Control : std::uint8_t {
  unmanaged,  ///< is-managed=false, or maintenance
  blocked,
  node_being_fenced,  ///< the fencing implies the stop, which is never attempted
  managed,
};

/// Why a copy keeps the resource from starting on another node (S1, S10).
enum class Claim : std::uint8_t {
  none,
  active,       ///< active, starting or stopping
  unconfirmed,  ///< not seen active, but not proven stopped
  unreachable,  ///< not proven stopped, on a node that cannot be probed
  unprobed,     ///< the resource may have run while that node was alone
  unreported,
  to_be_fenced,  ///< blocks another node's instance: shared storage must not be used before the fencing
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
  /// Set only if the node has reported. A live migration is a stop on its source and a start on its target.
  std::optional<Action> in_progress;
  bool needs_reload = false;  ///< the copy runs with old parameters, and its agent may be able to reload them
  bool needs_probe = false;   ///< set only if the node has reported; independent of `presence`
  /// Dependent resources may run: the copy is running, or is degraded and will not be restarted.
  bool serves = false;
  /// The resource is active or starting here, or ran here last and is nowhere else. Used for stickiness and ties.
  bool is_current = false;
  bool is_suspected = false;            ///< is_suspected_copy(): the copy is stopped without effect on the other node
  CheckState check = CheckState::none;  ///< only of an instance for one node, of a clone without roles
  Claim claim = Claim::none;
  std::bitset<start_blocker_count> start_blockers;

  [[nodiscard]] bool is_active() const { return presence >= Presence::running; }
  /// A stop must run here before the resource can start anywhere.
  [[nodiscard]] bool occupies() const { return presence >= Presence::leftover; }
  [[nodiscard]] bool answers() const { return serves && check == CheckState::passed; }
  /// Its monitor has failed while it ran, as it does for a failed check, and the check has not passed since.
  [[nodiscard]] bool is_recovering() const;
  [[nodiscard]] bool is_unmanaged() const { return control == Control::unmanaged; }
  /// Whether only an administrator can stop the copy.
  [[nodiscard]] bool is_manual() const { return control <= Control::blocked; }
  /// A start or stop was ordered and has not ended, whether or not the node reports.
  [[nodiscard]] bool is_changing() const { return state->pending && state->pending->action != Action::probe; }
};

struct NodeStatus {
  bool to_be_fenced = false;    ///< no operation runs on the node; the fencing stops its resources
  std::optional<Why> obstacle;  ///< why nothing may be placed there
  std::string obstacle_fix;     ///< the command that removes the obstacle; may be empty
};

struct ResourceStatus {
  std::optional<Why> nowhere;  ///< why the resource must not run on any node
  std::string nowhere_fix;
  std::optional<Why> blocked;        ///< why no operation runs until an administrator acts
  bool is_manual = false;            ///< blocked, or unmanaged on all nodes
  bool is_active = false;            ///< on any node
  bool is_active_on_member = false;  ///< on a node that has joined
  /// A node that has not joined, and where the resource was seen running, or ran last and may still run. The resource
  /// counts as being there until a probe or evidence says otherwise. Empty if a joined node runs or starts it.
  std::optional<std::size_t> holder;
  /// The node from which the policy cannot move the resource: `holder`, or where it is active and unmanaged or blocked.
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
  /// Whether the action is in progress on any node.
  [[nodiscard]] bool is_in_progress(std::size_t resource, Action action) const;
};

/// The picture must outlive the result.
[[nodiscard]] Assessment assess(const Picture& picture);

}  // namespace duet::policy
