# SPDX-License-Identifier: Apache-2.0
# status: a view of the cluster as text and JSON, for the command line and for the daemons that report the same. The
# names are in the namespace duet::cli, and the tests in tests/unit/cli, where commands drive them.
duet_library(status LAYER 6
  SOURCES events.cpp fail_overs.cpp json_text.cpp status_classic.cpp status_health.cpp status_items.cpp status_json.cpp
          status_lines.cpp status_model.cpp status_text.cpp time_text.cpp why_text.cpp clones.cpp advice.cpp
          agent_reports.cpp serving.cpp
          quotes.cpp slow_stops.cpp moves.cpp overview.cpp
  DEPENDS base model message policy
  LINKS fmt::fmt nlohmann_json::nlohmann_json)
