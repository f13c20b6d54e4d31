# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/health.
duet_test(health_test LABEL unit
  SOURCES agent_reports_test.cpp clones_test.cpp serving_test.cpp shared_ports_test.cpp slow_stops_test.cpp
          status_health_test.cpp status_items_test.cpp status_model_test.cpp person_needed_test.cpp
          file_reports_test.cpp script_reports_test.cpp
  DEPENDS health)
