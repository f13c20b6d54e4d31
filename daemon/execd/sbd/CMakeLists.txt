# SPDX-License-Identifier: Apache-2.0
# daemon/execd/sbd: sets sbd up and watches it.
duet_library(execd_sbd LAYER 8
  SOURCES sbd_calls.cpp sbd_disk_reader.cpp sbd_process.cpp sbd_reliance.cpp sbd_setup.cpp sbd_watch.cpp
  DEPENDS execd_runs)
