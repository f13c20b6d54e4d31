// SPDX-License-Identifier: Apache-2.0
// Typed view of the options that the configuration holds as text, with the defaults of the field
// (resources.md 4, 8).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"
#include "core/model/reports/finding.hpp"

namespace duet {

enum class NoQuorumPolicy : std::uint8_t { stop, freeze, ignore };
enum class FenceAction : std::uint8_t { reboot, off };
enum class MultipleActive : std::uint8_t { stop_start, stop_only, block, stop_unexpected };
enum class Requires : std::uint8_t { nothing, quorum, fencing };

inline constexpr const char* retry_name = "retry-failed-starts";  ///< a property and a meta attribute
inline constexpr const char* failback_delay_name = "failback-delay";
inline constexpr const char* restart_if_hung_name = "restart-if-hung";

struct ClusterOptions {
  bool stonith_enabled = true;
  FenceAction stonith_action = FenceAction::reboot;
  Duration stonith_timeout{60s};
  std::optional<Duration> priority_fencing_delay;  ///< absent: replication.md 7 decides (5 s)
  bool maintenance_mode = false;
  bool symmetric_cluster = true;
  bool start_failure_is_fatal = true;
  bool stop_all_resources = false;
  bool require_encryption = true;
  NoQuorumPolicy no_quorum_policy = NoQuorumPolicy::freeze;  ///< two nodes: what runs stays (S6(ii) "keep")
  Duration startup_fence_wait{120s};
  bool power_state_check = true;
  bool retries_starts = true;
};
[[nodiscard]] ClusterOptions cluster_options(const ClusterConfig& config);

/// Options of a primitive: its own, else its group's, else its clone's, else the resource defaults.
struct ResourceOptions {
  bool stopped = false;      ///< target-role=Stopped of itself, its group or its clone
  bool unpromoted = false;   ///< target-role=Unpromoted, likewise
  bool managed = true;       ///< is-managed
  bool maintenance = false;  ///< of the resource; node and cluster maintenance are added by the policy
  Score stickiness;
  std::int32_t migration_threshold = Score::infinite;  ///< 0 = switched off = never
  bool has_migration_threshold = false;                ///< it is configured, if only as the default value
  Duration failure_timeout{0};                         ///< 0 = never
  MultipleActive multiple_active = MultipleActive::stop_start;
  std::int32_t priority = 0;
  Requires needs = Requires::fencing;
  bool critical = true;
  bool allows_unhealthy_nodes = false;
  bool migrates = false;                    ///< allow-migrate, of an OCF agent outside a clone
  bool reloads = false;                     ///< an OCF agent with the operation reload or reload-agent
  std::optional<bool> retries_starts = {};  ///< absent: the kind of its agent decides
  Duration failback_delay{0};
  bool restarts_if_hung = true;
};
[[nodiscard]] ResourceOptions resource_options(const ClusterConfig& config, const Primitive& primitive);
/// The same for callers that ask for many: cluster_options(config) and the group of the primitive (nullptr: none) are
/// not looked up again.
[[nodiscard]] ResourceOptions resource_options(const ClusterConfig& config, const ClusterOptions& cluster,
                                               const Primitive& primitive, const Group* group);

struct NodeOptions {
  bool standby = false;
  bool maintenance = false;
};
[[nodiscard]] NodeOptions node_options(const Node& node);

/// By its own target-role: its members are stopped, whatever theirs say.
[[nodiscard]] bool is_disabled(const Group& group);
[[nodiscard]] bool is_disabled(const Clone& clone);

/// Time-out of an action: the operation's own, else op defaults, else 20 s. For a probe: the monitor with interval 0,
/// else the one with the shortest interval (resources.md 6.1).
[[nodiscard]] Duration operation_timeout(const ClusterConfig& config, const std::vector<Operation>& operations,
                                         std::string_view action, Duration interval);

/// What a failure of this action leads to, defaults resolved (resources.md 5.3).
[[nodiscard]] OnFail on_fail(const ClusterConfig& config, const Primitive& primitive, std::string_view action,
                             Duration interval);

/// true, on, yes, y, 1 / false, off, no, n, 0 in any case; nullopt for anything else.
[[nodiscard]] std::optional<bool> parse_bool(std::string_view text);

/// Checks a whole configuration: ids, references, values, node count (a third node is refused), one group per member,
/// order and colocation cycles, intervals. Complete: returns everything that it finds, errors first.
[[nodiscard]] std::vector<Finding> validate(const ClusterConfig& config);

/// Names of the cluster properties that exist, with type, default and one line of explanation.
struct PropertyInfo {
  std::string_view name;
  std::string_view alias;  ///< second spelling (fencing-enabled), may be empty
  std::string_view type;
  std::string_view default_value;
  std::string_view help;
};
[[nodiscard]] const std::vector<PropertyInfo>& known_properties();

/// Whether failback-delay is set anywhere. This is cheaper than the options of every resource.
[[nodiscard]] bool has_failback_delays(const ClusterConfig& config);

}  // namespace duet
