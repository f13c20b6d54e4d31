# SPDX-License-Identifier: Apache-2.0
# core/keepalived: what one node's keepalived.conf means, and what of it Duet can do.
duet_library(keepalived LAYER 2
  SOURCES conf.cpp expansion.cpp instances.cpp keywords.cpp network.cpp permits.cpp programs.cpp scripts.cpp
          statements.cpp
          stand_in.cpp
  DEPENDS base)
