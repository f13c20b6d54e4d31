# SPDX-License-Identifier: Apache-2.0
# tests/sim: the deterministic simulator.
duet_library(sim LAYER 11
  SOURCES versions.cpp account.cpp
          admin.cpp by_hand.cpp changes.cpp corosync.cpp course.cpp coverage.cpp disk.cpp driver.cpp enumerate.cpp
          exec.cpp expectations.cpp experiments.cpp farm.cpp faults.cpp fence.cpp keys.cpp node.cpp notices.cpp plan.cpp
          recorder.cpp requests.cpp run.cpp scenario.cpp scheduler.cpp shortages.cpp story.cpp unreadable.cpp words.cpp
          world.cpp fingerprint.cpp fitness.cpp host_holds.cpp quorum.cpp sbd.cpp dlm.cpp reader_check.cpp
  DEPENDS checker plancheck status node policy fencehost setup codec message model trace xvm base)

# In batches only where the core is: in `dev` one file is changed at a time.
set_property(TARGET duet_sim PROPERTY UNITY_BUILD "$CACHE{CMAKE_UNITY_BUILD}")

# A story tells the few kinds of events that people care about: a new kind need not break it.
set_source_files_properties(story.cpp PROPERTIES COMPILE_OPTIONS -Wno-switch-enum)

duet_program(duet-sim SOURCES main.cpp DEPENDS sim)
if(NOT DUET_SANITIZE)
  add_library(duet_sim_allocator OBJECT allocator.cpp)
  target_link_libraries(duet_sim_allocator PRIVATE duet_warnings $<$<BOOL:${DUET_QUICK}>:duet_optimisation>)
  target_link_libraries(duet-sim PRIVATE duet_sim_allocator)
endif()

duet_test(sim_test LABEL sim
  SOURCES enumerate_test.cpp fingerprint_test.cpp plan_test.cpp requests_test.cpp run_test.cpp shrink_test.cpp
  DEPENDS sim)
duet_link_optimised(PROGRAMS duet-sim sim_test
  LIBRARIES sim checker node node_members node_resources node_fencing node_config node_base node_services
            state policy fencing fencehost executor replica codec model trace proto base)

# A fixed slice on every build; `tools/test full` runs more.
add_test(NAME sim.seeds COMMAND duet-sim --seeds 1..60 --self-check)
set_tests_properties(sim.seeds PROPERTIES LABELS sim TIMEOUT 900)
add_test(NAME sim.clones COMMAND duet-sim --clones --seeds 1..60 --self-check)
set_tests_properties(sim.clones PROPERTIES LABELS sim TIMEOUT 900)
add_test(NAME sim.dlm COMMAND duet-sim --dlm --seeds 1..30 --self-check)
set_tests_properties(sim.dlm PROPERTIES LABELS sim TIMEOUT 900)
add_test(NAME sim.stateless COMMAND duet-sim --stateless --seeds 1..40 --self-check)
add_test(NAME sim.turns COMMAND duet-sim --turns --seeds 1..40 --self-check)
set_tests_properties(sim.stateless sim.turns PROPERTIES LABELS sim TIMEOUT 900)
# Plans that once showed a mistake, or that show a mutant.
add_test(NAME sim.corpus COMMAND duet-sim --corpus "${CMAKE_CURRENT_SOURCE_DIR}/corpus")
set_tests_properties(sim.corpus PROPERTIES LABELS sim TIMEOUT 900)
# One fault at steps of the base scenarios: every 13th combination here, all of them in tools/test.
add_test(NAME sim.enumeration COMMAND duet-sim --enumerate 1 --step 13)
add_test(NAME sim.triples COMMAND duet-sim --enumerate 3 --seeds 1..500 --self-check)
set_tests_properties(sim.enumeration sim.triples PROPERTIES LABELS sim TIMEOUT 900)
add_test(NAME sim.stories COMMAND duet-sim --stories "${PROJECT_SOURCE_DIR}/tests/scenario")
set_tests_properties(sim.stories PROPERTIES LABELS sim TIMEOUT 900)
if(DUET_MUTANTS AND NOT DUET_SANITIZE)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME sim.mutants
           COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/mutants.py" $<TARGET_FILE:duet-sim>)
  set_tests_properties(sim.mutants PROPERTIES LABELS mutants TIMEOUT 7200)
endif()
