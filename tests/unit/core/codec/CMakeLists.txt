# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/codec. The generated messages are linked, so that refusals can be tried on what no encoder writes.
duet_test(codec_test LABEL unit
  SOURCES admin_wire_test.cpp check_test.cpp config_codec_test.cpp config_wire_test.cpp edit_wire_test.cpp
          envelope_test.cpp examination_wire_test.cpp
          exec_codec_test.cpp exec_wire_test.cpp ipc_codec_test.cpp ipc_wire_test.cpp ledger_codec_test.cpp
          machine_codec_test.cpp machine_wire_test.cpp node_codec_test.cpp node_wire_test.cpp
          setup_codec_test.cpp setup_wire_test.cpp
          replica_wire_test.cpp snapshot_codec_test.cpp state_wire_test.cpp stream_body_test.cpp stream_codec_test.cpp
          exchange.cpp generate.cpp generate_ipc.cpp generate_machine.cpp generate_setup.cpp samples.cpp
          samples_setup.cpp event_codec_test.cpp alert_codec_test.cpp alert_wire_test.cpp
          facts_in_text_test.cpp roles_wire_test.cpp handover_codec_test.cpp planned_work_wire_test.cpp
  DEPENDS codec message model base proto)
target_compile_definitions(codec_test PRIVATE DUET_VECTORS="${CMAKE_CURRENT_SOURCE_DIR}/vectors")
