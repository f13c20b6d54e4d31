# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/node: one rule at a time on a pair of cores; the simulator does the rest.
duet_test(node_test LABEL unit
  SOURCES pair.cpp cluster_view_test.cpp commits_test.cpp devices_test.cpp driver_trace_test.cpp emergency_test.cpp
          evidence_test.cpp fencing_test.cpp join_test.cpp leave_test.cpp lifetimes_test.cpp members_test.cpp
          node_core_test.cpp notices_test.cpp operations_test.cpp overrides_test.cpp requests_test.cpp
          resource_use_test.cpp story_test.cpp stream_test.cpp
          timeline_test.cpp trials_test.cpp trust_test.cpp turns_test.cpp unconfirmed_test.cpp writes_test.cpp
          unfencing_test.cpp component_test.cpp older_peer_test.cpp
          fencing_causes_test.cpp retries_test.cpp results_test.cpp common_host_test.cpp overdue_peer_test.cpp
          alert_problems_test.cpp
          agent_catalog_test.cpp corosync_view_test.cpp failed_stops_test.cpp failure_expiry_test.cpp
          fence_facts_test.cpp fence_history_test.cpp group_channel_test.cpp heartbeat_test.cpp join_report_test.cpp
          local_config_test.cpp local_resources_test.cpp monitor_scheduler_test.cpp
          orders_test.cpp planner_test.cpp request_table_test.cpp self_fence_test.cpp snapshots_test.cpp
          solo_watch_test.cpp step_context_test.cpp transport_guard_test.cpp
          attributes_test.cpp dampening_test.cpp clones_test.cpp roles_test.cpp notifications_test.cpp
          refuted_devices_test.cpp plug_check_test.cpp
          own_fitness_test.cpp provisional_standby_test.cpp
          peer_hardware_test.cpp
          live_changes_test.cpp lone_start_test.cpp large_proposals_test.cpp tied_resources_test.cpp
          role_flaps_test.cpp sbd_guard_test.cpp abandoned_stops_test.cpp own_readiness_test.cpp
          succession_test.cpp move_log_test.cpp move_reason_test.cpp dlm_requests_test.cpp
          start_retries_test.cpp failback_timers_test.cpp
  DEPENDS node)
