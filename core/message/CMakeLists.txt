# SPDX-License-Identifier: Apache-2.0
# core/message: what crosses a border, as plain structs: administrator's requests, stream, ledger, agent orders, local
# IPC.
duet_library(message LAYER 2
  SOURCES event_facts.cpp gated_units.cpp request_traits.cpp secret_use.cpp sentences.cpp
  DEPENDS agentapi model trace base)
