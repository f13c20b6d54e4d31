# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform/http.
duet_test(http_test LABEL unit SOURCES server_test.cpp DEPENDS http ipc)
