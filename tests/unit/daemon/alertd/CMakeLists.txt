# SPDX-License-Identifier: Apache-2.0
# Unit tests of duet-alertd and its runner; tests/e2e/monitoring/test_alerts.py has the webhook and the units.
duet_test(alertd_test LABEL unit
  SOURCES agent_environment_test.cpp notification_test.cpp outbox_test.cpp runner_test.cpp saved_state_test.cpp
          service_test.cpp tracker_test.cpp ../../cli/views.cpp
  DEPENDS alertd)
