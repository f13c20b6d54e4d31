# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/doctor.
duet_test(doctor_test LABEL unit
  SOURCES cluster_test.cpp firewall_test.cpp machines_test.cpp network_test.cpp report_test.cpp sbd_test.cpp
          services_test.cpp membership_test.cpp hosts_test.cpp
  DEPENDS doctor)
