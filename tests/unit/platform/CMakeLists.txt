# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform.
add_subdirectory(clock)
add_subdirectory(net)
add_subdirectory(loop)
add_subdirectory(ipc)
add_subdirectory(follow)
add_subdirectory(tls)
add_subdirectory(corosync)
add_subdirectory(log)
add_subdirectory(store)
add_subdirectory(process)
add_subdirectory(service)
add_subdirectory(virt)
