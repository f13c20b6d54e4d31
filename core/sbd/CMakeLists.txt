# SPDX-License-Identifier: Apache-2.0
# core/sbd: the disks and settings of the sbd daemon, and whether a message through it resets a node.
duet_library(sbd LAYER 5
  SOURCES delivery.cpp disk.cpp judgement.cpp margin.cpp preparation.cpp settings.cpp
  DEPENDS fencing message model base)
