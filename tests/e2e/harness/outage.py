# SPDX-License-Identifier: Apache-2.0
"""A switch outage: for a while, the nodes reach neither each other nor the management controllers."""

import time

from . import bmc, links
from .watch import Watch

POWER_OFF_SECONDS = 1
# Both nodes have aborted their first power-offs by then, so an outage of this length must get no node fenced.
HARMLESS_SECONDS = 18


def _orders(c):
    return {name: bmc.orders(c, name).count("off") for name in c.nodes}


def _in_one_ring(c):
    return "Nodes: 2" in " ".join(c.sh("server1", "corosync-quorumtool -s", check=False).split())


def run(c, seconds):
    """Call within bmc.controllers(). Returns the nodes that were powered off, and what went wrong."""
    for name in c.nodes:
        bmc.behave(c, name, POWER_OFF_SECONDS)
    before, boots = _orders(c), c.boots()
    c.wait_heartbeats()
    with Watch(c) as watch:
        with links.dropping(c, "ip protocol udp", hook="prerouting"):
            time.sleep(seconds)
        c.wait(lambda: _orders(c) != before or _in_one_ring(c), 60, "a rejoin or an order")
        time.sleep(0.5)  # for a request that a controller has received, but not yet logged
        decided = _orders(c)
        time.sleep(POWER_OFF_SECONDS + 4)  # ipmitool would have repeated its request by then
        struck = [name for name in c.nodes if _orders(c)[name] > before[name]]
        if len(struck) == 2:
            return struck, ["both nodes were powered off"]
        c.wait(lambda: all(c.boots().values()), 60, "both nodes on")
        for node in c.nodes.values():
            node.wait_booted(60)
        c.wait_online(60)
        seen = watch.stop(1)
    facts = {
        "an order reached a controller after the rejoin": decided != before or _orders(c) == before,
        f"{struck} powered off after {seconds} s without a device": seconds < HARMLESS_SECONDS or not struck,
        "a node without an order was restarted": all(c.boots()[name] == boots[name] for name in boots.keys() - struck),
        f"the address was on both nodes in {seen.both} samples": seen.both == 0,
    }
    return struck, [text for text, holds in facts.items() if not holds]
