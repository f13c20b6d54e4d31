# SPDX-License-Identifier: Apache-2.0
# tests/integration/xvm: our fence_xvm against the original fence_virtd, beside the original fence_xvm, in network
# namespaces of their own with libvirt's test driver. Needs root and Debian's fence-virt and fence-virtd.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(tests same_answers_ipv4 same_answers_ipv6 same_answers_stdin hashes_and_auth keys lists groups refused_use
        no_key_sends_nothing diagnosis blocked_callback parallel impostor two_hosts unicast metadata closed_descriptors
        host_notice firewall stale_request stale_off_after_a_gap stale_query_after_a_gap stale_behind_outer_firewall
        stale_at_second_host)
if(NOT DUET_SANITIZE)  # whose start is another one
  list(APPEND tests start)
endif()
foreach(test IN LISTS tests)
  add_test(NAME xvm.interop.${test}
    COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/interop.py" --agent $<TARGET_FILE:fence_xvm> ${test})
  set_tests_properties(xvm.interop.${test} PROPERTIES LABELS integration TIMEOUT 900 RESOURCE_LOCK xvm)
endforeach()
if(TARGET duet_integration_tests)
  add_dependencies(duet_integration_tests fence_xvm)
endif()
add_test(NAME xvm.pacemaker
  COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/pacemaker.py" --agent $<TARGET_FILE:fence_xvm>)
set_tests_properties(xvm.pacemaker PROPERTIES LABELS integration TIMEOUT 900 RESOURCE_LOCK xvm)
