# SPDX-License-Identifier: Apache-2.0
# platform/tls: the channel between two duet-admind: frames in TLS 1.3 between pinned keys, bounds for strangers. Above
# platform/ipc, whose frames it carries.
duet_library(tls LAYER 4
  SOURCES client.cpp client_hello.cpp connection.cpp context.cpp dialer.cpp endpoint.cpp identity.cpp reject_log.cpp
          server.cpp session.cpp validity.cpp
  DEPENDS base clock ipc loop net process
  LINKS OpenSSL::SSL OpenSSL::Crypto)
