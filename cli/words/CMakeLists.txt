# SPDX-License-Identifier: Apache-2.0
# cli/words: command errors, and the parsing of command-line arguments into numbers, operations and objects.
duet_library(cli_words LAYER 7
  SOURCES arguments.cpp failure.cpp lookup.cpp resource_sets.cpp words.cpp
          patterns.cpp tags.cpp exclusive.cpp
  DEPENDS base model message agentapi status)
