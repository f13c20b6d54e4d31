# SPDX-License-Identifier: Apache-2.0
# platform/corosync: process group, quorum, configuration map, its health; reconnects by itself.
duet_library(corosync LAYER 3
  SOURCES cluster_info.cpp cmap.cpp control.cpp cpg.cpp cs_error.cpp health_watch.cpp quorum.cpp session.cpp
          shutdown_veto.cpp view_tracker.cpp link_history.cpp
  DEPENDS base model clock log loop LINKS PkgConfig::COROSYNC)
