# SPDX-License-Identifier: Apache-2.0
# platform/ipc: framed local sockets with bounds for each peer; bytes in, bytes out.
duet_library(ipc LAYER 3
  SOURCES channel.cpp client.cpp frame.cpp framed_socket.cpp listen.cpp peer.cpp server.cpp wait.cpp
  DEPENDS base clock loop)
# In a batch with the server, a client would load libqb, and with it libsystemd and its libraries.
set_source_files_properties(channel.cpp framed_socket.cpp server.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
