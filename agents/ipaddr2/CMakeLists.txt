# SPDX-License-Identifier: Apache-2.0
# agents/ipaddr2: the native virtual IP agent.
duet_library(ipaddr2 LAYER 6
  SOURCES actions.cpp announcer.cpp call.cpp metadata.cpp parameters.cpp place.cpp start.cpp stop.cpp
  DEPENDS base agentapi clock loop net)
duet_program(IPaddr2 DESTINATION lib/ocf/resource.d/duet SOURCES main.cpp DEPENDS ipaddr2 agentapi)
# It starts for every monitor: no library is loaded that it does not use.
target_link_options(IPaddr2 PRIVATE -Wl,--as-needed -static-libgcc)

duet_program(duet-address-check DESTINATION libexec/duet SOURCES address_check.cpp address_question.cpp
  DEPENDS net)
