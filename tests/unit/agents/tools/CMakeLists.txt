# SPDX-License-Identifier: Apache-2.0
# Unit tests of agents/tools.
duet_test(tools_test LABEL unit SOURCES tool_test.cpp DEPENDS tools)
