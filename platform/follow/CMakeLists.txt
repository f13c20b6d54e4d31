# SPDX-License-Identifier: Apache-2.0
# platform/follow: a daemon's copy of duetd's view and events.
duet_library(follow LAYER 4
  SOURCES cluster_follower.cpp
  DEPENDS base clock codec ipc loop message)
