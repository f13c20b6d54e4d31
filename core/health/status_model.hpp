// SPDX-License-Identifier: Apache-2.0
// The status of the cluster as people see it, taken from a ClusterView. Pure; text and JSON are made from it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/message/ipc.hpp"
#include "core/model/plan.hpp"

namespace duet {

enum class Health : std::uint8_t { ok, warning, down, unknown };
std::string_view to_string(Health);  ///< OK, WARNING, DOWN, UNKNOWN

[[nodiscard]] Health health_of(Severity severity);

enum class NodeCondition : std::uint8_t {
  online,
  standby,
  standby_active,
  maintenance,
  pending,
  offline,
  offline_standby,
  offline_maintenance,
  unclean_online,
  unclean_pending,
  unclean_offline
};
enum class RunState : std::uint8_t { stopped, starting, started, stopping, failed, unknown };
/// In the order in which Pacemaker prints them.
enum class ItemFlag : std::uint8_t { unclean, disabled, blocked, maintenance, unmanaged, failure_ignored };

// Pacemaker's words, for output only.
[[nodiscard]] std::string_view to_string(NodeCondition);
[[nodiscard]] std::string_view to_string(RunState);
[[nodiscard]] std::string_view to_string(ItemFlag);

struct NodeStatus {
  NodeId id;
  std::string name;
  NodeCondition state = NodeCondition::offline;
  bool online = false;
  bool dc = false;
  bool standby = false;
  bool standby_active = false;  ///< in standby, and resources still run there
  bool maintenance = false;
  bool pending = false;
  bool unclean = false;
  bool leaving = false;
  std::string boot;  ///< its last known boot, empty if it was never seen
  std::string why;
  Attributes attributes;  ///< as rules see them
  Fitness fitness = {};
  std::optional<NodeHost> host = {};
  [[nodiscard]] bool is_fit() const {
    return fitness.impairments.empty() && (!fitness.readiness || fitness.readiness->faults.empty());
  }
};

/// A primitive, an instance of a cloned one, or a fence device.
struct ItemStatus {
  std::string id;
  std::string agent;  ///< ocf:heartbeat:IPaddr2, stonith:fence_xvm
  RunState role = RunState::stopped;
  std::vector<std::string> nodes;  ///< where; several if it is active twice
  std::vector<ItemFlag> flags;
  std::string note;                       ///< of a fence device: "checked 12s ago: server1"; or SlowStop::outlook
  std::optional<std::int64_t> proven_ms;  ///< of a fence device that works: age of its last proof
  std::string reason;                     ///< why it is there, or why it does not run
  bool managed = true;
  bool disabled = false;
  bool failed = false;
  bool blocked = false;
  bool should_run = false;
  bool promotable = false;
  bool promoted = false;
  std::optional<Action> changing_role;              ///< promote or demote, while it is in progress
  std::map<std::string, std::int32_t> fail_counts;  ///< by node, only those above 0
  [[nodiscard]] std::string first_node() const { return nodes.empty() ? "" : nodes.front(); }
  [[nodiscard]] bool has(ItemFlag flag) const { return std::ranges::contains(flags, flag); }
  [[nodiscard]] bool active() const { return role == RunState::started; }
};

struct GroupStatus {
  std::string id;  ///< empty: a single item
  bool disabled = false;
  bool unmanaged = false;
  std::vector<ItemStatus> items = {};
  std::string clone = {};  ///< not empty: this is an instance of that clone; its instances follow each other
  bool promotable = false;
  std::string instance_node = {};  ///< the node of the instance; empty if the clone has only one
};

struct FailedAction {
  std::string resource;
  std::string action;  ///< start, stop, monitor
  Duration interval{0};
  std::string node;
  OpOutcome outcome;
  std::int32_t count = 0;
};

struct FenceLine {
  FenceEvent event;
  std::string target;
  std::string by;
  bool later_success = false;
  bool later_confirmed = false;  ///< that success is an administrator's word
  std::optional<FencingProgress> progress;
};

/// A constraint that keeps a resource off a node whatever happens.
struct Ban {
  std::string id;
  std::string resource;
  std::string node;
  bool promoted_only = false;
};

struct StatusModel {
  std::string cluster;
  std::string from;  ///< node that answered
  std::string version;
  std::string dc_version;
  bool mixed_versions = false;
  Health health = Health::ok;
  std::vector<Finding> reasons;  ///< worst first
  std::optional<std::string> dc;
  bool quorate = false;
  bool waiting_for_all = false;
  bool solo = false;
  std::int64_t now_unix_ms = 0;
  ConfigPosition commit;
  std::int64_t changed_unix_ms = 0;
  std::string changed_by;  ///< user
  std::string changed_on;  ///< node
  std::string changed_command;
  bool maintenance_mode = false;
  bool stonith_enabled = true;
  std::size_t instances = 0;
  std::size_t disabled = 0;
  std::size_t blocked = 0;
  std::vector<std::string> warnings;  ///< lines of the section WARNINGS
  std::vector<NodeStatus> nodes;
  std::vector<GroupStatus> resources;  ///< in the order of the configuration; devices last
  std::vector<FailedAction> failed_actions;
  std::vector<Ban> bans;
  std::vector<LinkFault> links_down;
  std::optional<PlannedJob> job;
  std::uint64_t unconfirmed = 0;  ///< the commit that is taken back if nobody confirms it; 0: none
  std::vector<FenceLine> failed_fencing;
  std::vector<FenceLine> pending_fencing;
  std::vector<FenceLine> fencing_history;
  bool corosync_active = false;
  bool executor_active = false;
};

/// `plan`: what the policy decides for this view (make_plan), computed by the caller.
[[nodiscard]] StatusModel status_model(const ClusterView& view, const Plan& plan);

/// The plan of the policy for a view.
[[nodiscard]] Plan plan_of(const ClusterView& view);

}  // namespace duet
