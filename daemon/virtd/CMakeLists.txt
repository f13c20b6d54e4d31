# SPDX-License-Identifier: Apache-2.0
# daemon/virtd: the fence daemon of the hypervisor's host. The parts are a library, so that tests can use them.
configure_file(version.hpp.in "${PROJECT_BINARY_DIR}/generated/daemon/virtd/version.hpp" @ONLY)
duet_library(virtd_parts LAYER 7
  SOURCES check.cpp configure.cpp domain_bridge.cpp files.cpp follower.cpp helper.cpp host.cpp host_peers.cpp
          key_fetch.cpp key_pair.cpp key_source.cpp name_lookup.cpp notice_sender.cpp options.cpp order_channel.cpp
          power.cpp privileges.cpp replay_file.cpp replay_store.cpp replay_writer.cpp serve.cpp set_up.cpp
          tcp_listener.cpp panic_check.cpp domain_ends.cpp pair_group.cpp
  DEPENDS base clock codec fencehost ipc keyfile log loop message net process service setup tls virt xvm
  LINKS PkgConfig::SYSTEMD Threads::Threads)
target_include_directories(duet_virtd_parts PUBLIC "${PROJECT_BINARY_DIR}/generated")
if(CMAKE_LIBRARY_ARCHITECTURE)  # only Debian's family has one
  set(libraries "/usr/lib/${CMAKE_LIBRARY_ARCHITECTURE}")
else()
  set(libraries /usr/lib64)
endif()
target_compile_definitions(duet_virtd_parts PRIVATE DUET_LIBRARY_DIRECTORY="${libraries}")
duet_program(duet-virtd DESTINATION sbin SOURCES main.cpp DEPENDS virtd_parts)
