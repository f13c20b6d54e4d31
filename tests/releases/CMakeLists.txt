# SPDX-License-Identifier: Apache-2.0
# tests/releases: what each earlier release has stored still opens. tests/e2e/release-fixtures writes the folders.
file(GLOB stores CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" */store.tar.xz)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${stores})
set(unpacked "${CMAKE_CURRENT_BINARY_DIR}/stores")
file(REMOVE_RECURSE "${unpacked}")
foreach(store IN LISTS stores)
  get_filename_component(version "${store}" DIRECTORY)
  file(ARCHIVE_EXTRACT INPUT "${CMAKE_CURRENT_SOURCE_DIR}/${store}" DESTINATION "${unpacked}/${version}")
endforeach()

duet_test(releases_test LABEL unit
  SOURCES releases_test.cpp ../unit/cli/fixture.cpp ../unit/cli/views.cpp
  DEPENDS admin admind_parts alertd cli codec duetd_parts execd listed loop node status store
  LINKS nlohmann_json::nlohmann_json)
target_compile_definitions(releases_test PRIVATE
  DUET_RELEASES="${CMAKE_CURRENT_SOURCE_DIR}" DUET_RELEASED_STORES="${unpacked}")
