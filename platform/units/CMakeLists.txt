# SPDX-License-Identifier: Apache-2.0
# platform/units: systemd over D-Bus.
duet_library(units LAYER 3
  SOURCES boot_start.cpp bus.cpp inspection.cpp journal.cpp own_job.cpp unit_job.cpp unit_manager.cpp
          direct_manager.cpp shutdown_locks.cpp started_units.cpp
  DEPENDS agentapi base loop
  LINKS PkgConfig::SYSTEMD)
