# SPDX-License-Identifier: Apache-2.0
# core/node/resources: operations of resources.
duet_library(node_resources LAYER 9
  SOURCES unit_gates.cpp carrier_loss.cpp incident_log.cpp peer_loss.cpp service_table.cpp stateless_takeover.cpp
          failback_timers.cpp failure_expiry.cpp monitor_scheduler.cpp move_reason.cpp operations.cpp
          last_places.cpp outage_book.cpp incident_loss.cpp
          orders.cpp retries.cpp role_flaps.cpp start_retries.cpp software_probes.cpp
          address_questions.cpp peer_life.cpp split_witness.cpp takeover_rehearsal.cpp script_orders.cpp
  DEPENDS health node_fencing)
