# SPDX-License-Identifier: Apache-2.0
# core/base: what every folder uses: results, strong types, time, limits, bytes, digests, escaping.
duet_library(base LAYER 0
  SOURCES crc32c.cpp digest.cpp duration_text.cpp error.cpp escape.cpp invariant.cpp mutant.cpp url_text.cpp
  LINKS fmt::fmt tl::expected OpenSSL::Crypto)
