# SPDX-License-Identifier: Apache-2.0
# cli/forecast: what a command would lead to, and what speaks against it. No I/O, and no option is read here.
duet_library(cli_forecast LAYER 8
  SOURCES delays.cpp doubts.cpp outages.cpp outlook.cpp standing.cpp
  DEPENDS cli_words admin doctor policy)
