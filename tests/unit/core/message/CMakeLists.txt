# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/message.
duet_test(message_test LABEL unit
  SOURCES event_facts_test.cpp gated_units_test.cpp request_traits_test.cpp secret_use_test.cpp
          sentences_test.cpp
  DEPENDS message)
