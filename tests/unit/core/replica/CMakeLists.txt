# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/replica.
duet_test(replica_test LABEL unit SOURCES chain_test.cpp disk_tail_test.cpp membership_test.cpp
          history_test.cpp
  DEPENDS replica)
