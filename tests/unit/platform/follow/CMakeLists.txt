# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform/follow.
duet_test(follow_test LABEL unit SOURCES cluster_follower_test.cpp DEPENDS follow)
