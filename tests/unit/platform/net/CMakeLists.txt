# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform/net: everything in it that needs no rights.
duet_test(net_test LABEL unit
          SOURCES netlink_test.cpp network_test.cpp packets_test.cpp
          DEPENDS base net)
