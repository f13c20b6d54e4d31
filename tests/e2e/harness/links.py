# SPDX-License-Identifier: Apache-2.0
"""A second corosync link, and faults of the paths between the nodes."""

import contextlib
import time

from lab import network, procs

SECOND = {"server1": "10.78.0.11", "server4": "10.78.0.14"}
LINKS = ("ip daddr != 10.78.0.0/24 udp dport 5405-5412", "ip daddr 10.78.0.0/24")
# Seconds down, up, and down again. A second failure soon after the first is the one that knet notices late.
FLAPS = ((2, 1.5, 8), (2, 0.7, 8), (4, 2.5, 6), (0.5, 0.5, 3), (1, 1, 5))


@contextlib.contextmanager
def dropping(c, match, hook="forward"):
    """The lab's bridge drops the packets between the nodes that this nft expression matches. With the hook
    "prerouting" it also drops those to the host."""
    table = f"table bridge fault {{ chain lose {{ type filter hook {hook} priority 0; {match} drop; }}; }}"
    procs.run(network.inside(c.lab.settings, ["nft", table]))
    try:
        yield
    finally:
        procs.run(network.inside(c.lab.settings, ["nft", "delete table bridge fault"]))


def wait_connected(c):
    """Waits until both links are up on both nodes."""
    c.wait(lambda: all(c.sh(name, "corosync-cfgtool -n").count(" connected") == 2 for name in c.nodes), 30,
           "two links up", 0.3)


def add_addresses(c):
    """Gives the nodes their addresses in the second network, also after a reboot."""
    for name, address in SECOND.items():
        command = f"/sbin/ip address replace {address}/24 dev eth0"
        c.nodes[name].write("/etc/systemd/system/lab-network.service.d/second.conf",
                            f"[Service]\nExecStart={command}\n")
        c.sh(name, command)


def add_second(c):
    """Adds a second link."""
    add_addresses(c)
    c.pair()
    c.duet("server1", ["cluster", "link", "add", *(f"{name}={address}" for name, address in SECOND.items())])
    wait_connected(c)


def flap(c, number, active):
    """One link fails twice while the other works; `number` chooses the link and the times. Returns the faults."""
    link, (first, between, second) = LINKS[number % 3 // 2], FLAPS[number % len(FLAPS)]
    wait_connected(c)
    before = c.boots(), c.fencings()
    served = c.unit_start(active)
    with dropping(c, link):
        time.sleep(first)
    time.sleep(between)
    with dropping(c, link):
        time.sleep(second)
    time.sleep(2)  # a power-off that has been ordered takes that long
    if (c.boots(), c.fencings()) != before:
        return ["a node was fenced"]
    return [] if c.unit_start(active) == served else ["haproxy was restarted"]
