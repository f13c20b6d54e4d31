# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/base.
duet_test(base_test LABEL unit
  SOURCES look_alikes_test.cpp ip_address_test.cpp
          text_test.cpp crc32c_test.cpp digest_test.cpp duration_text_test.cpp escape_test.cpp error_test.cpp
          invariant_test.cpp mutant_test.cpp secret_text_test.cpp wipe_test.cpp
          format_test.cpp result_test.cpp sentence_test.cpp url_text_test.cpp
  DEPENDS base)
