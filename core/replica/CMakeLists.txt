# SPDX-License-Identifier: Apache-2.0
# core/replica: chain of commits, membership, evidence and may-run sets.
duet_library(replica LAYER 4 SOURCES chain.cpp disk_tail.cpp history.cpp membership.cpp
  DEPENDS codec message model base)
