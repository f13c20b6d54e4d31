# SPDX-License-Identifier: Apache-2.0
# platform/http: a read-only HTTP server on libmicrohttpd, inside our loop.
duet_library(http LAYER 4
  SOURCES listen.cpp server.cpp
  DEPENDS base clock log loop net
  LINKS PkgConfig::MICROHTTPD)
