# SPDX-License-Identifier: Apache-2.0
"""The outage after a kernel crash of the active node, on virtual machines."""

from lab.crash_setups import DEVICE, KDUMP, NO_DEVICE, in_turn
from lab.journal import Journal
from lab.machine import Machine

from .bench import Bench


def kernel_crash(bench: Bench, journal: Journal, build_dir: str, rounds: int) -> None:
    """Measures with corosync's default token timeout, which determines the outage without a panic device. Emulated
    machines meet that timeout only on an idle host."""
    bench.pair.up(journal, build_dir)
    bench.tool("server1", "resource", "op", "defaults", "timeout=80s")
    bench.replace_address_agent("ocf:duet:IPaddr2")  # the shell agent needs seconds on an emulated processor
    bench.settled(300)
    bench.tool("server1", "cluster", "config", "update", "totem", "token=3000", "consensus=300")
    victim = bench.lab.node("server1")
    with bench.host_notices():
        for setup in in_turn(victim, [DEVICE, NO_DEVICE, KDUMP] * rounds):
            if bench.settled(300) is not victim:
                bench.tool(victim.name, "resource", "move", "hagroup", victim.name, "--wait=100")
            bench.node_lost(f"kernel crash, {setup.name}", Machine.panic)
