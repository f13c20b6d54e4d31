# SPDX-License-Identifier: Apache-2.0
# core/codec: model <-> bytes, all limits checked. No generated type is visible in the headers that others include
# (*_codec.hpp); *_wire.hpp and their like are for this folder.
duet_library(codec LAYER 3
  SOURCES
    admin_wire.cpp check.cpp config_codec.cpp config_wire.cpp edit_wire.cpp envelope.cpp examination_wire.cpp
    exec_codec.cpp exec_wire.cpp ipc_codec.cpp ipc_wire.cpp ledger_codec.cpp machine_codec.cpp machine_wire.cpp
    node_codec.cpp node_wire.cpp replica_wire.cpp setup_codec.cpp setup_wire.cpp snapshot_codec.cpp state_wire.cpp
    stream_body.cpp stream_codec.cpp event_codec.cpp alert_codec.cpp alert_wire.cpp roles_wire.cpp
    handover_codec.cpp planned_work_wire.cpp
  DEPENDS message model agentapi base)
target_link_libraries(duet_codec PRIVATE duet_proto)
