# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/node: one rule at a time on a pair of cores; the simulator does the rest.
duet_test(node_test LABEL unit
  SOURCES clones_test.cpp cluster_view_test.cpp driver_trace_test.cpp live_changes_test.cpp node_core_test.cpp
          notifications_test.cpp pair.cpp requests_test.cpp resource_use_test.cpp results_test.cpp roles_test.cpp
          stream_test.cpp tied_resources_test.cpp base/alert_problems_test.cpp base/heartbeat_test.cpp
          base/learnt_delay_test.cpp
          base/planner_test.cpp base/self_fence_test.cpp base/solo_watch_test.cpp base/transport_guard_test.cpp
          base/trust_test.cpp base/turns_test.cpp config/abandoned_stops_test.cpp config/attributes_test.cpp
          config/commits_test.cpp config/dampening_test.cpp config/failed_stops_test.cpp config/large_proposals_test.cpp
          config/lifetimes_test.cpp config/local_resources_test.cpp config/overrides_test.cpp
          config/provisional_standby_test.cpp config/request_table_test.cpp config/unconfirmed_test.cpp
          fencing/agent_catalog_test.cpp members/host_turn_test.cpp
          members/common_host_test.cpp fencing/devices_test.cpp
          fencing/dlm_requests_test.cpp fencing/evidence_test.cpp fencing/fence_history_test.cpp
          fencing/known_hosts_test.cpp
          fencing/fencing_causes_test.cpp fencing/notices_test.cpp fencing/overdue_peer_test.cpp
          fencing/plug_check_test.cpp fencing/refuted_devices_test.cpp fencing/sbd_guard_test.cpp
          fencing/trials_test.cpp fencing/unfencing_test.cpp members/emergency_test.cpp members/fence_facts_test.cpp
          members/fencing_test.cpp members/join_report_test.cpp members/join_test.cpp members/leave_test.cpp
          members/leave_inquiry_test.cpp members/lone_start_test.cpp members/members_test.cpp
          members/own_fitness_test.cpp
          members/own_readiness_test.cpp members/snapshots_test.cpp members/succession_test.cpp
          resources/unit_gates_test.cpp resources/carrier_loss_test.cpp
          resources/failback_timers_test.cpp resources/failure_expiry_test.cpp resources/monitor_scheduler_test.cpp
          resources/last_places_test.cpp resources/outage_book_test.cpp
          resources/incident_log_test.cpp resources/incident_loss_test.cpp resources/move_reason_test.cpp
          resources/peer_loss_test.cpp resources/service_table_test.cpp resources/script_orders_test.cpp
          resources/operations_test.cpp resources/stateless_takeover_test.cpp
          resources/address_questions_test.cpp resources/peer_life_test.cpp resources/split_witness_test.cpp
          resources/takeover_rehearsal_test.cpp stateless_pair_test.cpp
          resources/orders_test.cpp services/peer_hardware_test.cpp resources/retries_test.cpp
          resources/role_flaps_test.cpp resources/start_retries_test.cpp services/component_test.cpp
          services/corosync_view_test.cpp services/group_channel_test.cpp services/local_config_test.cpp
          services/older_peer_test.cpp services/step_context_test.cpp services/story_test.cpp services/timeline_test.cpp
          services/writes_test.cpp
          fencing/power_inquiry_test.cpp resources/software_probes_test.cpp hang_recovery_test.cpp
  DEPENDS node)
