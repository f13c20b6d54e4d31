// SPDX-License-Identifier: Apache-2.0
// See without_effect.hpp.
#include "core/model/options/without_effect.hpp"

#include <algorithm>
#include <array>

#include "core/base/duration_text.hpp"
#include "core/base/text.hpp"
#include "core/model/options/options.hpp"

namespace duet {

namespace {

constexpr std::string_view no_throttle = "operations are not throttled";
constexpr std::string_view no_election = "there is no election, and no timer of a controller";
constexpr std::string_view no_inputs = "no scheduler inputs are saved; see duet history and duet events";
constexpr std::string_view retried = "fencing is retried until it succeeds";
constexpr std::string_view reboots = "a node that learns that it was fenced reboots itself";
constexpr std::string_view deleted = "a resource is stopped before it is deleted";
constexpr std::string_view no_watchdog = "sbd fences only through disks, with a fence_sbd device";
constexpr std::string_view diskless_sbd =
    "diskless sbd, which relies on a quorum that each of two nodes keeps; use fence_sbd with shared disks";

constexpr auto tuning_properties = std::to_array<TuningProperty>({
    {"batch-limit", no_throttle},
    {"cluster-delay", no_election},
    {"cluster-ipc-limit", no_throttle},
    {"cluster-recheck-interval", "whatever expires has a timer of its own"},
    {"concurrent-fencing", "there is only one other node to fence"},
    {"crmd-finalization-timeout", no_election},
    {"crmd-integration-timeout", no_election},
    {"crmd-transition-delay", no_election},
    {"dc-deadtime", no_election},
    {"election-timeout", no_election},
    {"enable-acl", "root and the group haclient administer the cluster", "false", "access roles"},
    {"enable-startup-probes", "every resource is probed before it is started"},
    {"expected-quorum-votes", "corosync counts the votes"},
    {"fence-reaction", reboots},
    {"fencing-max-attempts", retried},
    {"fencing-reaction", reboots},
    {"fencing-watchdog-timeout", no_watchdog, "0", diskless_sbd},
    {"have-watchdog", no_watchdog, "false", diskless_sbd},
    {"join-finalization-timeout", no_election},
    {"join-integration-timeout", no_election},
    {"load-threshold", no_throttle},
    {"migration-limit", no_throttle},
    {"node-action-limit", no_throttle},
    {"node-pending-timeout", "see startup-fence-wait"},
    {"pe-error-series-max", no_inputs},
    {"pe-input-series-max", no_inputs},
    {"pe-warn-series-max", no_inputs},
    {"placement-strategy", "utilization does not affect placement", "default", "placement by utilization"},
    {"remove-after-stop", deleted},
    {"shutdown-escalation", no_election},
    {"shutdown-lock", "resources move when their node shuts down", "false", "shutdown locks; use maintenance mode"},
    {"shutdown-lock-limit", "resources move when their node shuts down"},
    {"startup-fencing", "a node that may run resources is always fenced; see startup-fence-wait"},
    {"stonith-max-attempts", retried},
    {"stonith-watchdog-timeout", no_watchdog, "0", diskless_sbd},
    {"stop-orphan-actions", deleted},
    {"stop-orphan-resources", deleted, "true", "leaving a deleted resource running; use resource delete --no-stop"},
    {"stop-removed-actions", deleted},
    {"stop-removed-resources", deleted, "true", "leaving a deleted resource running; use resource delete --no-stop"},
    {"transition-delay", no_election},
    {"transition-idle-timeout", no_election},
});

const Group* group_around(const ClusterConfig& config, std::string_view id) {
  const Group* group = config.group(id);
  return group != nullptr ? group : config.group_of(id);
}

}  // namespace

bool TuningProperty::accepts(std::string_view value) const {
  if (only.empty() || ascii_lower(value) == only) return true;
  if (only == "0") return parse_duration(value).value_or(Duration{1}) == Duration{0};
  return parse_bool(only) && parse_bool(only) == parse_bool(value);
}

const TuningProperty* tuning_property(std::string_view name) {
  const auto* const found = std::ranges::find(tuning_properties, name, &TuningProperty::name);
  return found == tuning_properties.end() ? nullptr : found;
}

bool repeats_group(const ClusterConfig& config, const ColocationConstraint& colocation) {
  if (colocation.score < Score{0} || colocation.role != colocation.with_role) return false;
  const Group* group = group_around(config, colocation.resource);
  return group != nullptr && group == group_around(config, colocation.with);
}

bool repeats_group(const ClusterConfig& config, const OrderConstraint& order) {
  if (order.first_action != OrderAction::start || order.then_action != OrderAction::start) return false;
  if (order.kind == OrderKind::serialize) return false;
  const Group* before = config.group(order.first);
  const Group* after = config.group(order.then);
  return (after != nullptr && !after->members.empty() && after->members.front() == order.first) ||
         (before != nullptr && !before->members.empty() && before->members.back() == order.then);
}

}  // namespace duet
