# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform/process.
duet_test(process_test LABEL unit
  SOURCES durable_directory_test.cpp own_kernel_test.cpp process_test.cpp run_test.cpp unit_files_test.cpp
          trace_privacy_test.cpp unit_links_test.cpp write_file_test.cpp listing_test.cpp
  DEPENDS process loop base)
