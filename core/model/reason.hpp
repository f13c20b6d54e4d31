// SPDX-License-Identifier: Apache-2.0
// The reasons that the policy gives for a decision.
#pragma once

#include <cstdint>
#include <string_view>

namespace duet {

enum class Reason : std::uint8_t {
  // The state of a node.
  node_down,
  node_unclean,
  node_absent,  ///< the node is not in the cluster, and is not known to be down
  node_joining,
  node_leaving,
  standby,
  standby_on_fail,
  to_be_fenced,
  unfit,
  unhealthy,    ///< by node-health-strategy
  maintenance,  ///< of the cluster or the node, or by a pending change
  // A resource must not run on a node.
  location,
  opt_in,  ///< symmetric-cluster is false
  hard_failure,
  start_failed,
  migration_threshold,
  on_fail_ban,
  unavailable,  ///< a probe found the resource's software missing
  caused_fencing,
  crash_loop,
  tracker,  ///< it bars the node, or has no verdict there yet
  // A resource must run nowhere.
  disabled,
  stop_all,
  fatal,  ///< an operation failed with exit code 6, or multiple-active=stop_only
  on_fail_stop,
  no_quorum,
  no_node,
  // A resource is left to the administrator.
  unmanaged,
  stop_failed,
  not_executed,  ///< the resource's stop could not be run
  on_fail_block,
  multiple_active,
  second_copy,  ///< the resource may also be active on a node that has not joined
  // Why a node was chosen.
  moved,
  only_node,
  score,
  active,   ///< the resource is already there, and no node is better
  company,  ///< no colocated resource has to move
  balance,
  lowest_id,
  stays_for_now,    ///< the resource would move, but could not start immediately
  awaits_instance,  ///< the resource would move, but the instance that it follows does not answer there yet
  failback_delay,
  mute_instance,  ///< the instance that it follows does not answer on the other node
  held,           ///< the resource is on a node that is joining
  priority,       ///< in the choice of the preferred survivor
  // Why an operation is needed, or waits.
  probe,
  recover,
  changed,  ///< the resource's parameters were changed
  stop,     ///< the resource must be stopped first
  may_run,  ///< the resource is not confirmed to be stopped on the other node (S1)
  no_fencing,
  unsafe,  ///< corosync is configured unsafely
  fork,
  deletion,
  // A dependency on another resource.
  group,
  order,
  colocation,
  serialize,
  // Clones.
  instance,   ///< a clone runs on each node that allows it
  clone_max,  ///< the limit clone-max or promoted-max
  promotion_score,
  promotion_lock,  ///< only the other node has current data
  phase,           ///< the instances are demoted, stopped, started and promoted in this order
  notification,
  migration,     ///< the steps of a live migration
  frozen_locks,  ///< DLM waits for a fencing
  // Stateless services.
  address_in_use,  ///< it is not certain that nobody answers for the service's addresses
  taken_over,      ///< the copy that was started beside the lost node stays
};

/// The enumerator's name. Programs rely on these words, so none is ever renamed.
[[nodiscard]] std::string_view to_string(Reason reason);

}  // namespace duet
