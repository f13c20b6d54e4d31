# SPDX-License-Identifier: Apache-2.0
# tests/fuzz: fuzz targets for what crosses a border. With the preset `fuzz` they are libFuzzer programs:
#   cmake --preset fuzz && cmake --build build/fuzz --target duet_fuzzers
#   build/fuzz/tests/fuzz/stream_fuzz -max_total_time=600 build/fuzz/corpus-stream tests/fuzz/corpus/stream
# In every other build they replay the corpus of the tree as a unit test. What fuzzing finds goes into that corpus.
add_custom_target(duet_fuzzers)
add_library(duet_fuzz_replay OBJECT EXCLUDE_FROM_ALL replay.cpp)
target_include_directories(duet_fuzz_replay PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(duet_fuzz_replay PRIVATE duet_warnings)
foreach(entry stream:codec exec:codec ipc:codec ledger:codec machine:codec node:codec setup:codec
        corosync:setup xvm_request:xvm xvm_session:xvm xvm_options:xvm xvm_notice:xvm host:fencehost hostconf:fencehost
        hostorder:fencehost tls:tls config:cli_formats packets:net keepalived:cli_formats)
  string(REGEX MATCH "^[a-z_]+" target ${entry})
  string(REGEX MATCH "[a-z_]+$" library ${entry})
  duet_program(${target}_fuzz SOURCES ${target}_fuzz.cpp DEPENDS ${library})
  add_dependencies(duet_fuzzers ${target}_fuzz)
  if(DUET_SANITIZE MATCHES "fuzzer-no-link")
    target_link_options(${target}_fuzz PRIVATE -fsanitize=fuzzer)
  else()
    target_link_libraries(${target}_fuzz PRIVATE duet_fuzz_replay)
    add_test(NAME fuzz.${target}.corpus COMMAND ${target}_fuzz "${CMAKE_CURRENT_SOURCE_DIR}/corpus/${target}")
    set_tests_properties(fuzz.${target}.corpus PROPERTIES LABELS unit TIMEOUT 900)
    if(TARGET duet_unit_tests)
      add_dependencies(duet_unit_tests ${target}_fuzz)
    endif()
  endif()
endforeach()
