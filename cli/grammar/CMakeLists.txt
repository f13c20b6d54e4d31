# SPDX-License-Identifier: Apache-2.0
# cli/grammar: options, parsing and help.
duet_library(cli_grammar LAYER 8
  SOURCES help.cpp options.cpp parse.cpp slips.cpp
  DEPENDS cli_words)
