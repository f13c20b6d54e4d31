# SPDX-License-Identifier: Apache-2.0
# proto: message schemas, compiled once. Only core/codec may link this; the generated headers are SYSTEM, so that our
# warnings do not apply to them. The output keeps its folder, because "proto/config.pb.h" is what the files include
# of each other.
set(schemas config state admin replica ledger exec ipc planned_work machine node setup alert)
list(TRANSFORM schemas APPEND .proto OUTPUT_VARIABLE sources)
set(generated)
set(options)
if(Protobuf_VERSION VERSION_LESS 3.15)
  set(options --experimental_allow_proto3_optional)
endif()
foreach(schema IN LISTS schemas)
  set(output "${PROJECT_BINARY_DIR}/proto/${schema}.pb")
  add_custom_command(
    OUTPUT "${output}.cc" "${output}.h"
    COMMAND protobuf::protoc ${options} "--proto_path=${PROJECT_SOURCE_DIR}" "--cpp_out=${PROJECT_BINARY_DIR}"
            "${PROJECT_SOURCE_DIR}/proto/${schema}.proto"
    DEPENDS ${sources}  # all of them: they import each other
    COMMENT "Compiling proto/${schema}.proto"
    VERBATIM)
  list(APPEND generated "${output}.cc" "${output}.h")
endforeach()

add_library(duet_proto STATIC ${generated})
set_property(GLOBAL PROPERTY DUET_LAYER_proto 0)
target_include_directories(duet_proto SYSTEM PUBLIC "${PROJECT_BINARY_DIR}")
target_link_libraries(duet_proto PUBLIC protobuf::libprotobuf-lite)
