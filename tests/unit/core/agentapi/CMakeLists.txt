# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/agentapi.
duet_test(agentapi_test LABEL unit
  SOURCES
    agent_name_test.cpp
    agent_output_test.cpp
    dlm_settings_test.cpp
    kept_secrets_test.cpp
    metadata_scan_test.cpp
    metadata_test.cpp
    ocf_agent_test.cpp
    ocf_batch_test.cpp
    ocf_call_test.cpp
    secrets_test.cpp
    service_log_test.cpp
  DEPENDS base agentapi agentmeta)
