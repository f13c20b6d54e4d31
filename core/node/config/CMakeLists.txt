# SPDX-License-Identifier: Apache-2.0
# core/node/config: the configuration and its changes, and the attributes that agents write.
duet_library(node_config LAYER 7
  SOURCES abandoned_stops.cpp attributes.cpp commits.cpp dampening.cpp failed_stops.cpp large_proposals.cpp
          lifetimes.cpp local_resources.cpp overrides.cpp provisional_standby.cpp request_table.cpp unconfirmed.cpp
  DEPENDS node_services)
