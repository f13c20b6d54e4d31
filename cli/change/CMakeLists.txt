# SPDX-License-Identifier: Apache-2.0
# cli/change: the steps of a change. change.cpp takes them in this order:
#   declared  the configuration that a file or an old commit asks for
#   checks    what is wrong with its objects, asked of the agents and the nodes
#   guard     the facts for the forecast (cli/forecast), and what the options make of all objections
#   commit    changes that need several commits
#   waiting   --wait
duet_library(cli_change LAYER 10
  SOURCES change.cpp
          declared/declared.cpp declared/former_secrets.cpp declared/generated_ids.cpp declared/others_work.cpp
          declared/left_constraints.cpp
          checks/agent_check.cpp checks/alert_check.cpp checks/change_review.cpp checks/check_trial.cpp
          checks/device_trial.cpp checks/dlm_check.cpp checks/duplicates.cpp checks/foundations.cpp
          checks/host_groups.cpp checks/machine_check.cpp checks/object_checks.cpp checks/sbd_check.cpp
          checks/start_obstacles.cpp checks/unheld_starts.cpp checks/unworkable.cpp
          guard/examination.cpp guard/guard.cpp
          commit/deleting.cpp commit/removal.cpp commit/set_gaps.cpp commit/temporary_stop.cpp
          commit/undone_failures.cpp
          waiting/services.cpp waiting/wait.cpp
  DEPENDS cli_shell cli_grammar cli_render sbd)
