# SPDX-License-Identifier: Apache-2.0
# agents/service_check: probes a service over TCP or HTTP(S). A separate program, so that root parses no response and
# neither duet-execd nor duet loads libcurl.
duet_library(service_check LAYER 6 SOURCES attempt.cpp presence.cpp script.cpp
  DEPENDS base clock listed model net process LINKS PkgConfig::CURL)
duet_program(duet-service-check DESTINATION libexec/duet SOURCES main.cpp DEPENDS service_check LINKS PkgConfig::CURL)
target_link_options(duet-service-check PRIVATE -Wl,--as-needed,--gc-sections)
