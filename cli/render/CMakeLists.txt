# SPDX-License-Identifier: Apache-2.0
# cli/render: results as text and JSON.
duet_library(cli_render LAYER 9
  SOURCES agent_json.cpp corosync_text.cpp device_failure.cpp difference.cpp doctor_text.cpp history_json.cpp
          import_json.cpp outage.cpp preview.cpp quorum_text.cpp result_json.cpp scrub.cpp setup_json.cpp
          simple_json.cpp private_values.cpp
  DEPENDS cli_forecast cli_formats agentmeta setup doctor)
