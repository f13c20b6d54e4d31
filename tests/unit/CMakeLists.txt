# SPDX-License-Identifier: Apache-2.0
# tests/unit: one folder per source folder.
foreach(folder core/base core/trace core/model core/message core/agentapi core/xvm core/fencehost core/codec core/setup
        core/doctor core/policy core/fencing core/executor core/replica core/admin core/state core/node core/xml
        core/keepalived
        core/sbd core/health platform daemon/execd
        daemon/duetd daemon/virtd daemon/admind daemon/alertd daemon/webd agents cli)
  add_subdirectory(${folder})
endforeach()
