# SPDX-License-Identifier: Apache-2.0
# daemon/execd/scripts: runs trackers, and has duet-notify start notify scripts.
duet_library(execd_scripts LAYER 9
  SOURCES notifier.cpp notify_calls.cpp trackers.cpp
  DEPENDS execd_watches)

duet_program(duet-notify DESTINATION libexec/duet SOURCES duet_notify.cpp DEPENDS execd_scripts)
target_link_options(duet-notify PRIVATE -Wl,--as-needed,--gc-sections)
