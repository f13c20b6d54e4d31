# SPDX-License-Identifier: Apache-2.0
# daemon/webd: the status page, metrics and JSON over HTTP. The parts are a library, so that tests can use them.

# The page's files are part of the program, so it reads no path that a request could influence.
file(READ assets/page.css DUET_PAGE_CSS)
file(READ assets/page.js DUET_PAGE_JS)
configure_file(built_in.hpp.in "${PROJECT_BINARY_DIR}/generated/daemon/webd/built_in.hpp" @ONLY)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS assets/page.css assets/page.js)

duet_library(webd_parts LAYER 7
  SOURCES access.cpp counters.cpp html.cpp metrics.cpp options.cpp page.cpp page_history.cpp site.cpp snapshot.cpp
  DEPENDS base clock http log message model net process setup status)
target_include_directories(duet_webd_parts PUBLIC "${PROJECT_BINARY_DIR}/generated")
duet_program(duet-webd DESTINATION sbin SOURCES main.cpp DEPENDS webd_parts follow service)
target_link_options(duet-webd PRIVATE -Wl,--as-needed,--gc-sections)
install(DIRECTORY monitoring DESTINATION share/duet)
