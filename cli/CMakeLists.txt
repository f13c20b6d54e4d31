# SPDX-License-Identifier: Apache-2.0
# cli: the program duet. All of it but main() is in libraries, so that tests can call commands without a daemon.
foreach(folder words forecast formats grammar agents render shell change commands)
  add_subdirectory(${folder})
endforeach()
target_compile_definitions(duet_cli PRIVATE DUET_VERSION="${PROJECT_VERSION}")

# Shells get their completion as a file, and from `duet completion`.
file(READ completion/duet.bash DUET_COMPLETION_BASH)
file(READ completion/_duet DUET_COMPLETION_ZSH)
configure_file(completion/scripts.hpp.in "${PROJECT_BINARY_DIR}/generated/cli/commands/completion_scripts.hpp" @ONLY)
target_include_directories(duet_cli PRIVATE "${PROJECT_BINARY_DIR}/generated")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS completion/duet.bash completion/_duet)
install(FILES completion/duet.bash DESTINATION share/bash-completion/completions RENAME duet)

duet_program(duet DESTINATION bin SOURCES main.cpp DEPENDS cli nodename xvm)
target_link_options(duet PRIVATE -Wl,--as-needed,--gc-sections)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs/schema/" DESTINATION share/duet/schema)
