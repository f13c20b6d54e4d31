# SPDX-License-Identifier: Apache-2.0
# agents/fence_xvm: the fence agents that ask a host daemon, fence_xvm by multicast and fence_virt over TCP.
duet_library(fencexvm LAYER 6
  SOURCES actions.cpp addresses.cpp callback_watch.cpp diagnosis.cpp exchange.cpp help.cpp key_file.cpp
          callback_port.cpp host_tally.cpp open_requests.cpp queue_probe.cpp shared_port.cpp original_agent.cpp
          program.cpp tcp_exchange.cpp
  DEPENDS base clock keyfile loop net syslog xvm)
target_compile_definitions(duet_fencexvm PRIVATE DUET_VERSION="${PROJECT_VERSION}")
# Only the plain SHA functions are used. From the archive they are 40 kB; loading the shared library for them would cost
# more than half of the start (docs/internals/adr/0019-fence-xvm-path.md).
# Not to sbin: that file belongs to Debian's fence-virt (docs/internals/adr/0019-fence-xvm-path.md).
duet_program(fence_xvm DESTINATION libexec/duet SOURCES main.cpp DEPENDS fencexvm xvm LINKS ${DUET_CRYPTO_ARCHIVE})
duet_program(fence_virt DESTINATION libexec/duet SOURCES virt_main.cpp DEPENDS fencexvm xvm
  LINKS ${DUET_CRYPTO_ARCHIVE})
# They start for every monitor: no library is loaded that they do not use.
foreach(agent fence_xvm fence_virt)
  target_link_options(${agent} PRIVATE -Wl,--as-needed,--gc-sections -static-libgcc)
endforeach()
