# SPDX-License-Identifier: Apache-2.0
# tests/plancheck: judges a single plan; used by the policy's unit tests and by the simulator.
duet_library(plancheck LAYER 8 SOURCES check_plan.cpp requirements.cpp search.cpp waits.cpp DEPENDS policy model base)
