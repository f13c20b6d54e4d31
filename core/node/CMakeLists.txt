# SPDX-License-Identifier: Apache-2.0
# core/node: NodeCore, the state machine of one node.
foreach(folder services base config fencing resources members)
  add_subdirectory(${folder})
endforeach()
duet_library(node LAYER 10
  SOURCES cluster_view.cpp driver_trace.cpp node_core.cpp requests.cpp stream.cpp
  DEPENDS node_members node_resources)
