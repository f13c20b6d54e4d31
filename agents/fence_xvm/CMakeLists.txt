# SPDX-License-Identifier: Apache-2.0
# agents/fence_xvm: the fence agent that asks a host daemon over multicast.
duet_library(fencexvm LAYER 6
  SOURCES actions.cpp addresses.cpp callback_watch.cpp diagnosis.cpp exchange.cpp help.cpp key_file.cpp
          callback_port.cpp host_tally.cpp open_requests.cpp queue_probe.cpp shared_port.cpp
  DEPENDS base clock keyfile syslog xvm)
target_compile_definitions(duet_fencexvm PRIVATE DUET_VERSION="${PROJECT_VERSION}")
# Only the plain SHA functions are used. From the archive they are 40 kB; loading the shared library for them would cost
# more than half of the start (docs/performance.md).
# Not to sbin: that file belongs to Debian's fence-virt (docs/adr/0019-fence-xvm-path.md).
duet_program(fence_xvm DESTINATION libexec/duet SOURCES main.cpp DEPENDS fencexvm xvm LINKS ${DUET_CRYPTO_ARCHIVE})
# It starts for every monitor: no library is loaded that it does not use, and the C++ library is inside.
target_link_options(fence_xvm PRIVATE -Wl,--as-needed,--gc-sections -static-libstdc++ -static-libgcc)
