# SPDX-License-Identifier: Apache-2.0
# core/health: judges a view of the cluster: the states of nodes and resources, and the health with its reasons.
duet_library(health LAYER 5
  SOURCES agent_reports.cpp clones.cpp serving.cpp shared_ports.cpp slow_stops.cpp status_health.cpp status_items.cpp
          person_needed.cpp status_model.cpp
          file_reports.cpp script_reports.cpp
  DEPENDS base model message policy)
