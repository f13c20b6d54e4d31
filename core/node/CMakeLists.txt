# SPDX-License-Identifier: Apache-2.0
# core/node: NodeCore, the state machine of one node.
duet_library(node LAYER 6
  SOURCES agent_catalog.cpp alert_problems.cpp cluster_view.cpp commits.cpp common_host.cpp corosync_view.cpp
          devices.cpp driver_trace.cpp emergency.cpp evidence.cpp failed_stops.cpp failure_expiry.cpp fence_facts.cpp
          fence_history.cpp fencing.cpp fencing_causes.cpp group_channel.cpp heartbeat.cpp join.cpp join_report.cpp
          leave.cpp lifetimes.cpp local_config.cpp local_resources.cpp members.cpp monitor_scheduler.cpp node_core.cpp
          notices.cpp older_peer.cpp operations.cpp orders.cpp overdue_peer.cpp overrides.cpp planner.cpp
          request_table.cpp requests.cpp retries.cpp self_fence.cpp snapshots.cpp solo_watch.cpp step_context.cpp
          story.cpp stream.cpp timeline.cpp transport_guard.cpp trials.cpp trust.cpp turns.cpp unconfirmed.cpp
          unfencing.cpp writes.cpp attributes.cpp dampening.cpp dlm_requests.cpp refuted_devices.cpp plug_check.cpp
          own_fitness.cpp provisional_standby.cpp lone_start.cpp large_proposals.cpp
          peer_hardware.cpp
          role_flaps.cpp sbd_guard.cpp abandoned_stops.cpp own_readiness.cpp succession.cpp
          move_log.cpp move_reason.cpp start_retries.cpp failback_timers.cpp
  DEPENDS sbd state admin policy fencing executor replica codec message model trace xvm base)
