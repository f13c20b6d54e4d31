# SPDX-License-Identifier: Apache-2.0
# agents/tools: the programs that OCF agents, DRBD and DLM call, and the agent for DLM.
duet_library(tools LAYER 6
  SOURCES attribute_tools.cpp dlm_tools.cpp drbd_handlers.cpp query_tools.cpp tool.cpp
  DEPENDS agentapi base model message process)
duet_program(duet-agent-tool DESTINATION libexec/duet/tools SOURCES main.cpp
             DEPENDS tools agentapi codec clock ipc process LINKS ${DUET_CRYPTO_ARCHIVE})
# Agents call it several times in each operation, so it loads no library that it does not use.
target_link_options(duet-agent-tool PRIVATE -Wl,--as-needed,--gc-sections)
foreach(name IN ITEMS attrd_updater cibadmin crm_attribute crm_master crm_mon crm_node crm_resource pacemakerd
                      duet-fence-peer duet-unfence-peer dlm_stonith duet-controld
                      # These only refuse, so that the health shows the call.
                      crm_failcount crm_simulate crm_standby crm_ticket crmadmin)
  file(CREATE_LINK duet-agent-tool "${CMAKE_CURRENT_BINARY_DIR}/${name}" SYMBOLIC)
  install(FILES "${CMAKE_CURRENT_BINARY_DIR}/${name}" DESTINATION libexec/duet/tools)
endforeach()
install(PROGRAMS controld DESTINATION lib/ocf/resource.d/duet)
# The agent nfsnotify looks for sm-notify in HA_SBIN_DIR, which is this directory. The link dangles without NFS.
file(CREATE_LINK ../../../sbin/sm-notify "${CMAKE_CURRENT_BINARY_DIR}/sm-notify" SYMBOLIC)
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/sm-notify" DESTINATION libexec/duet/tools)
