# SPDX-License-Identifier: Apache-2.0
# daemon/execd/readiness: whether this node could start a resource.
duet_library(execd_readiness LAYER 7
  SOURCES confinement.cpp dlm.cpp examination.cpp haproxy_binds.cpp haproxy_files.cpp server_processes.cpp
          service_test.cpp software.cpp storage.cpp unit_needs.cpp unit_process.cpp verdict.cpp volume_group.cpp
          compared_files.cpp watch.cpp resource_survey.cpp resource_units.cpp
  DEPENDS execd_common listed tls)
