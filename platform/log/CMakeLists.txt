# SPDX-License-Identifier: Apache-2.0
# platform/log: log and blackbox on libqb.
duet_library(log LAYER 2 SOURCES log.cpp private_log.cpp rate_limit.cpp DEPENDS base clock syslog LINKS PkgConfig::QB)
