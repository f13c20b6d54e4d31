# SPDX-License-Identifier: Apache-2.0
# Manual pages, made by scdoc from NAME.SECTION.scd. A page with an error stops the build.
find_program(SCDOC scdoc REQUIRED)

# The page of all options is written by a program from the tables in core/model.
duet_program(duet_options_page SOURCES options_page.cpp DEPENDS model)
add_custom_command(OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/duet-options.7.scd"
  COMMAND duet_options_page > "${CMAKE_CURRENT_BINARY_DIR}/duet-options.7.scd"
  DEPENDS duet_options_page VERBATIM)

set(pages)
foreach(page duet.8 duet-admind.8 duetd.8 duet-execd.8 duet-virtd.8 fence_virt.conf.5 fence_xvm.8 IPaddr2.7
             duet-webd.8 duet-options.7 duet-alertd.8
             duet-status.8 duet-resource.8 duet-stonith.8 duet-cluster.8 duet-config.8
             duet-alerts.7 duet-events.7 duet-file.5 duet-gate.7 duet-keepalived.7 duet-metrics.7 duet-pcs.7
             duet-readiness.7 duet-rollout.7 duet-scripts.7 duet-stateless.7)
  string(REGEX REPLACE "^.*[.]" "" section "${page}")
  set(source "${CMAKE_CURRENT_SOURCE_DIR}/${page}.scd")
  if(page STREQUAL "duet-options.7")
    set(source "${CMAKE_CURRENT_BINARY_DIR}/${page}.scd")
  endif()
  set(made "${CMAKE_CURRENT_BINARY_DIR}/${page}")
  add_custom_command(OUTPUT "${made}"
    COMMAND sh "${CMAKE_CURRENT_SOURCE_DIR}/make_page.sh" "${SCDOC}" "${source}" "${made}" "${PROJECT_VERSION}"
    DEPENDS "${source}" make_page.sh "${PROJECT_SOURCE_DIR}/debian/changelog" VERBATIM)
  install(FILES "${made}" DESTINATION "share/man/man${section}")
  list(APPEND pages "${made}")
endforeach()
add_custom_target(duet_man ALL DEPENDS ${pages})
add_dependencies(duet_product duet_man)
