# SPDX-License-Identifier: Apache-2.0
# daemon/execd: runs agents and units.

foreach(folder common runs readiness sbd watches rollout scripts machine)
  add_subdirectory(${folder})
endforeach()

# A library, so that its parts can be tested; only programs and tests may use it.
duet_library(execd LAYER 10
  SOURCES late_exit.cpp machine_service.cpp service.cpp
  DEPENDS execd_machine execd_rollout execd_sbd execd_scripts)

duet_program(duet-execd DESTINATION sbin SOURCES main.cpp DEPENDS execd log loop service)

# One duet-run exists for each running agent: no library is loaded, and it shares one source with the rest of the tree.
add_executable(duet-run duet_run.cpp "${PROJECT_SOURCE_DIR}/platform/process/trace_privacy.cpp")
target_include_directories(duet-run PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(duet-run PRIVATE duet_warnings)
target_compile_options(duet-run PRIVATE -fno-exceptions -fno-rtti)
if(NOT DUET_SANITIZE)
  get_property(options TARGET duet-run PROPERTY LINK_OPTIONS)
  list(REMOVE_ITEM options -static-libstdc++)  # after that library, Clang would go back to the shared ones
  set_property(TARGET duet-run PROPERTY LINK_OPTIONS ${options} -static-pie)
endif()
duet_install_program(duet-run libexec/duet)

# The only program that loads libpam; see its own words.
duet_program(duet-checkpw DESTINATION libexec/duet SOURCES duet_checkpw.cpp LINKS ${DUET_PAM})
