# SPDX-License-Identifier: Apache-2.0
# daemon: the long-running programs.
add_subdirectory(execd)
add_subdirectory(duetd)
add_subdirectory(webd)
add_subdirectory(virtd)
add_subdirectory(admind)
add_subdirectory(alertd)
