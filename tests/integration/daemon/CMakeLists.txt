# SPDX-License-Identifier: Apache-2.0
# duetd as a process.
duet_test(duetd_integration LABEL integration
  SOURCES ../corosync/private_corosync.cpp duetd_test.cpp hardship.cpp
  DEPENDS duetd_parts codec ipc message clock loop)
target_link_options(duetd_integration PRIVATE LINKER:--wrap=_Znwm,--wrap=send,--wrap=recv)  # for hardship.cpp
duet_test(notice_listener_integration LABEL integration
  SOURCES ../net/two_hosts.cpp notice_listener_test.cpp
  DEPENDS duetd_parts net xvm clock loop)
