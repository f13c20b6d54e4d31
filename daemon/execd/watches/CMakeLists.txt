# SPDX-License-Identifier: Apache-2.0
# daemon/execd/watches: notices failures between monitors, and follows addresses and their clients.
duet_library(execd_watches LAYER 8
  SOURCES address_questions.cpp address_survey.cpp boot_links.cpp check_attempts.cpp
          checker.cpp hang_watch.cpp lost_carriers.cpp network_returns.cpp process_watch.cpp service_checks.cpp
          gate_list.cpp stray_addresses.cpp stray_units.cpp tickler.cpp unit_gate.cpp watches.cpp
  DEPENDS execd_runs execd_readiness)
