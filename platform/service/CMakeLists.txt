# SPDX-License-Identifier: Apache-2.0
# platform/service: what every daemon has to do with its system: what systemd is told, who its users are, its trace.
duet_library(service LAYER 3
  SOURCES notifier.cpp trace_file.cpp user_names.cpp
  DEPENDS base loop trace LINKS PkgConfig::SYSTEMD Threads::Threads)
