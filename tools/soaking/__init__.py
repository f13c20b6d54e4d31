# SPDX-License-Identifier: Apache-2.0
"""The parts of tools/soak. The first five do no I/O.

    kinds     the faults and commands, and what each excuses      schedule  rounds: drawn, printed and parsed
    record    what was seen in a round                            judges    what is wrong with a record
    accounts  reads the outages that Duet reports                 software  the packages under test
    pair      the nodes: set-up, repair, evidence                 disk      a node's small state disk
    actions   how each kind is injected and undone                observer  clients and samplers that fill a record
    play      one round                                           cli       options, the loop of rounds, the counts
    node/     files that the nodes get
"""
