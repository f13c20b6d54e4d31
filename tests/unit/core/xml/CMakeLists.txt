# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/xml.
duet_test(xml_test LABEL unit SOURCES document_test.cpp xpath_test.cpp DEPENDS xml)
