# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform/store, on real SQLite files.
duet_test(store_test LABEL unit
  SOURCES damage_test.cpp disk_full_test.cpp state_directory_test.cpp store_file_test.cpp store_worker_test.cpp
          witness_test.cpp write_error_test.cpp event_file_test.cpp
  DEPENDS store codec message model loop clock base)
