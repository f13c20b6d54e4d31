# SPDX-License-Identifier: Apache-2.0
# agents: small programs that execd runs.
add_subdirectory(fence_xvm)
add_subdirectory(ipaddr2)
add_subdirectory(service_check)
add_subdirectory(tools)
