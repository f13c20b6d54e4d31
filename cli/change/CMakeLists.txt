# SPDX-License-Identifier: Apache-2.0
# cli/change: the steps of a change: check, ask, stop, commit, wait.
duet_library(cli_change LAYER 10
  SOURCES agent_check.cpp alert_check.cpp change.cpp change_review.cpp declared.cpp deleting.cpp device_trial.cpp
          duplicates.cpp machine_check.cpp object_checks.cpp removal.cpp set_gaps.cpp temporary_stop.cpp wait.cpp
          sbd_check.cpp planned_step.cpp foundations.cpp dlm_check.cpp
          check_trial.cpp edit_guard.cpp prospect.cpp safe_wait.cpp start_obstacles.cpp undone_failures.cpp
          host_groups.cpp unworkable.cpp former_secrets.cpp
  DEPENDS cli_shell cli_grammar cli_render sbd)
