# SPDX-License-Identifier: Apache-2.0
# platform/net: addresses and links through rtnetlink, their events, announcements and the duplicate address probe.
duet_library(net LAYER 3
  SOURCES address_watch.cpp bound_socket.cpp listeners.cpp multicast_listener.cpp
          netlink.cpp network.cpp packet_socket.cpp packets.cpp connections.cpp drain.cpp rivals.cpp
          neighbourhood.cpp secondaries.cpp
  DEPENDS base clock loop)
