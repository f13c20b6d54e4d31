# SPDX-License-Identifier: Apache-2.0
# platform/syslog: lines for the system log, without waiting for it.
duet_library(syslog LAYER 1 SOURCES syslog_queue.cpp DEPENDS base)
