# SPDX-License-Identifier: Apache-2.0
# Unit tests of agents/tools.
duet_test(tools_test LABEL unit SOURCES dlm_tools_test.cpp tool_test.cpp DEPENDS tools)
