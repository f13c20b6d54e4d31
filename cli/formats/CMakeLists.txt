# SPDX-License-Identifier: Apache-2.0
# cli/formats: a configuration as CIB, JSON, text and commands; no I/O.
duet_library(cli_formats LAYER 8
  SOURCES alert_text.cpp cib/cib.cpp cib/cib_xml.cpp cib/constraints.cpp cib/defaults.cpp cib/digests.cpp
          cib/history.cpp cib/locations.cpp cib/properties.cpp cib/reading.cpp cib/resources.cpp cib/status.cpp
          cib/status_xml.cpp cib/xml_tree.cpp cib/xml_writer.cpp config_commands.cpp config_json.cpp
          config_json_reader.cpp config_text.cpp constraint_json.cpp constraint_text.cpp json_input.cpp simulation.cpp
          cib/live_status.cpp cib/sbd.cpp
          command_lines.cpp other_formats.cpp size_limits.cpp
          keepalived/conversion.cpp keepalived/service_commands.cpp keepalived/shared_service.cpp
  DEPENDS cli_words admin policy fencing keepalived sbd xml xvm
  LINKS nlohmann_json::nlohmann_json)
# Its alias Json is another type than that of the writers, so it cannot share a batch with them.
set_source_files_properties(config_json_reader.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
