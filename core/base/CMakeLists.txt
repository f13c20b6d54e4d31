# SPDX-License-Identifier: Apache-2.0
# core/base: what every folder uses: results, strong types, time, limits, bytes, digests, escaping, IP addresses.
duet_library(base LAYER 0
  SOURCES crc32c.cpp digest.cpp duration_text.cpp error.cpp escape.cpp invariant.cpp mutant.cpp url_text.cpp
          look_alikes.cpp ip_address.cpp format.cpp sentence.cpp text.cpp
  LINKS OpenSSL::Crypto)
# An agent that uses one file would link the whole batch, and load libcrypto at each start.
if(NOT DUET_QUICK)
  set_property(TARGET duet_base PROPERTY UNITY_BUILD OFF)
endif()
