# SPDX-License-Identifier: Apache-2.0
# core/agentapi: how agents are called and what their answers mean.
duet_library(agentapi LAYER 1
  SOURCES
    agent_name.cpp
    agent_output.cpp
    dlm_settings.cpp
    ocf_agent.cpp
    ocf_batch.cpp
    ocf_call.cpp
    kept_secrets.cpp
    metadata_scan.cpp
    secrets.cpp
    service_log.cpp
  DEPENDS base)

# Apart from the rest, so that an agent, which starts for each monitor, does not load libxml2.
duet_library(agentmeta LAYER 2
  SOURCES metadata.cpp
  DEPENDS base xml)
