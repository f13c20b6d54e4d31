# SPDX-License-Identifier: Apache-2.0
# cli/shell: streams, files and connections to the daemons.
duet_library(cli_shell LAYER 9
  SOURCES access_files.cpp archive.cpp connection.cpp failure_json.cpp file_connection.cpp files.cpp http_probe.cpp
          interrupt.cpp kept_drills.cpp key_file.cpp remote_connection.cpp screen.cpp secret_input.cpp
          secret_parameters.cpp setup_connection.cpp shell.cpp stream.cpp subprocess.cpp
          forming.cpp setup_failure.cpp
  DEPENDS cli_formats cli_agents codec clock ipc keyfile setup follow)
