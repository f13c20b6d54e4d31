# SPDX-License-Identifier: Apache-2.0
# Unit tests of agents.
add_subdirectory(ipaddr2)
add_subdirectory(fence_xvm)
add_subdirectory(tools)
