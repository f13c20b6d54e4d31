# SPDX-License-Identifier: Apache-2.0
# status: a view of the cluster as text and JSON, for the command line and for the daemons that report the same. The
# names are in the namespace duet::cli, and the tests in tests/unit/cli, where commands drive them.
duet_library(status LAYER 6
  SOURCES advice.cpp clone_text.cpp events.cpp incident_text.cpp incidents.cpp json_text.cpp moves.cpp overview.cpp
          quotes.cpp
          status_classic.cpp status_json.cpp status_lines.cpp status_text.cpp time_text.cpp why_text.cpp
  DEPENDS base fencing health model message policy
  LINKS nlohmann_json::nlohmann_json)
