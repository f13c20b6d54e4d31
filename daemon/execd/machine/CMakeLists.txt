# SPDX-License-Identifier: Apache-2.0
# daemon/execd/machine: orders about the machine: cluster services, reboots, crash tests and passwords.
duet_library(execd_machine LAYER 9
  SOURCES cluster_control.cpp corosync_keeper.cpp drill_faults.cpp machine_reboot.cpp own_report.cpp password_check.cpp
          secrets_in_use.cpp keepalived_control.cpp keepalived_setup.cpp rejoin.cpp
  DEPENDS execd_watches keepalived)
