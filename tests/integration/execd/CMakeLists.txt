# SPDX-License-Identifier: Apache-2.0
# duet-execd and duet-run with real processes. Must run as root: agents have to lie where only root can write.
duet_test(execd_test LABEL integration
  SOURCES agents_test.cpp executor.cpp hint_test.cpp limits_test.cpp machine_test.cpp restart_test.cpp
          batch_test.cpp ../net/two_hosts.cpp
  DEPENDS codec ipc process clock message net base)
target_compile_definitions(execd_test PRIVATE
  DUET_EXECD="$<TARGET_FILE:duet-execd>" DUET_RUN="$<TARGET_FILE:duet-run>" SLOW_DISK="$<TARGET_FILE:slow_disk>"
  DUET_CHECKPW="$<TARGET_FILE:duet-checkpw>" DUET_IPADDR2="$<TARGET_FILE:IPaddr2>")
add_dependencies(execd_test duet-execd duet-run duet-checkpw slow_disk IPaddr2)

# The slow disk of the end-to-end tests.
set(slow_disk "${PROJECT_SOURCE_DIR}/tests/e2e/agents/slow_disk.c")
set_source_files_properties("${slow_disk}" PROPERTIES LANGUAGE CXX)
add_library(slow_disk MODULE EXCLUDE_FROM_ALL "${slow_disk}")
target_compile_options(slow_disk PRIVATE -w -fPIC)

add_executable(duet-exec-client EXCLUDE_FROM_ALL exec_client.cpp)
target_link_libraries(duet-exec-client PRIVATE duet_warnings duet_codec duet_ipc duet_process duet_clock duet_message)
