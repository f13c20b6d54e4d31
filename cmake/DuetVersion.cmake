# SPDX-License-Identifier: Apache-2.0
# Sets `duet_version` from the first line of debian/changelog. That is the one source of the version, because Debian's
# tools can take it from nowhere else. A packager's suffix, such as +local1, is not part of it.
set(changelog "${CMAKE_CURRENT_LIST_DIR}/../debian/changelog")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${changelog}")
file(STRINGS "${changelog}" newest_entry LIMIT_COUNT 1)
if(NOT newest_entry MATCHES "^duet \\(([0-9]+\\.[0-9]+\\.[0-9]+)")
  message(FATAL_ERROR "The version is unknown: debian/changelog must begin with 'duet (MAJOR.MINOR.PATCH'.")
endif()
set(duet_version "${CMAKE_MATCH_1}")
