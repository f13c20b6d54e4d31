# SPDX-License-Identifier: Apache-2.0
# tests/integration/virtd: duet-virtd with the original fence_xvm and ours, in network namespaces of their own with
# libvirt's test driver. Needs root and Debian's fence-virt.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(test operations_ipv4 operations_ipv6 hashes_and_auth keys groups lists rights watchers requester_gone replay
        hung_disk flood floating_address rejoin no_hypervisor as_a_service many_at_once several_hosts hung_up_on
        listening chosen_interface check_finds_trouble configured_as_by_the_original answered_and_not_closed
        firewall stale_request hold_beats_leftover silence_beats_leftover)
  add_test(NAME virtd.host.${test}
    COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/host.py" --daemon $<TARGET_FILE:duet-virtd>
      --agent $<TARGET_FILE:fence_xvm> ${test})
  set_tests_properties(virtd.host.${test} PROPERTIES LABELS integration TIMEOUT 900 RESOURCE_LOCK virtd.host)
endforeach()
# They judge speed and memory under a load of their own.
set_tests_properties(virtd.host.flood virtd.host.many_at_once virtd.host.answered_and_not_closed
  PROPERTIES RUN_SERIAL TRUE)
# With QEMU: libvirt daemons and emulated guests of the test's own, without the machine's libvirt.
foreach(test states saved_memory saved_and_started migration notices hung_emulator job_ends job_is_stuck
        panic_devices)
  add_test(NAME virtd.qemu.${test}
    COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/qemu.py" --daemon $<TARGET_FILE:duet-virtd>
      --agent $<TARGET_FILE:fence_xvm> ${test})
  set_tests_properties(virtd.qemu.${test} PROPERTIES LABELS integration TIMEOUT 900 RESOURCE_LOCK virtd.host)
endforeach()
add_test(NAME virtd.qemu.over_tcp
  COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/qemu.py" --daemon $<TARGET_FILE:duet-virtd>
    --agent $<TARGET_FILE:fence_virt> over_tcp)
set_tests_properties(virtd.qemu.over_tcp PROPERTIES LABELS integration TIMEOUT 900 RESOURCE_LOCK virtd.host)
foreach(test our_host original_host hashes_and_auth groups diagnosis replay silent_connections late_address
        other_modes set_up)
  add_test(NAME virtd.tcp.${test}
    COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/tcp.py" --daemon $<TARGET_FILE:duet-virtd>
      --agent $<TARGET_FILE:fence_virt> ${test})
  set_tests_properties(virtd.tcp.${test} PROPERTIES LABELS integration TIMEOUT 900 RESOURCE_LOCK virtd.tcp)
endforeach()
if(TARGET duet_integration_tests)
  add_dependencies(duet_integration_tests duet-virtd fence_xvm fence_virt)
endif()

duet_test(libvirt_test LABEL integration SOURCES libvirt_test.cpp DEPENDS base clock virt)
