# SPDX-License-Identifier: Apache-2.0
"""Debian's fence_ipmilan and ipmitool, unchanged, fence through simulated management controllers."""

from harness import bmc
from harness.runner import expect
from harness.watch import Watch


def _create(c, name, *more, check=True):
    words = ["stonith", "create", f"ipmi-{name}", "fence_ipmilan", *bmc.parameters(name), *more]
    return c.duet("server1", words, check=check)


def _refusals(c):
    for more, said in (([], "controls one machine"),
                       (["pcmk_host_list=server1", "method=cycle"], "can report success before the node is off"),
                       (["pcmk_host_list=server1", "ipmitool_path=/none"], "Why:  Ipmitool not found")):
        done = _create(c, "server1", *more, check=False)
        expect(done.returncode == 1 and said in done.stderr, f"{more}: exit {done.returncode}: {done.stderr}")


def _rejoined(c, name):
    c.wait(lambda: bmc.orders(c, name)[-1:] == ["on"], 30, f"{name} is powered on again")
    c.nodes[name].wait_booted(60)
    c.wait_online(60)


def test_fence_ipmilan(c):
    """A node that hangs is powered off, verified and powered on through its own controller. In a split the active
    node wins, although the device by which it fences has delay=5."""
    c.ready("server1")
    c.pair()
    bmc.install_agents(c)
    with bmc.controllers(c):
        _refusals(c)
        _create(c, "server1", "pcmk_host_list=server1", "delay=5")
        _create(c, "server4", "pcmk_host_list=server4", "pcmk_host_check=status")
        c.duet("server1", "stonith delete vmfence")
        c.wait_settled()

        with Watch(c) as watch:
            c.server1.freeze()
            c.wait_served("server4", 90)
            watch.stop(1).check_exclusive()
        history = c.duet("server4", "stonith history").stdout
        expect("(ipmi-server1) successful" in history and "verified off" in history, history)
        _rejoined(c, "server1")
        expect(bmc.orders(c, "server1") == ["off", "on"], f"server1's controller: {bmc.orders(c, 'server1')}")

        c.wait_settled()
        c.wait_heartbeats()
        boot = c.boots()["server4"]
        with Watch(c) as watch:
            c.lab.cut_nodes(True)
            try:
                c.wait(lambda: len(bmc.orders(c, "server1")) == 4, 90, "server1 is fenced again")
            finally:
                c.lab.cut_nodes(False)
            watch.stop(1).check_exclusive()
        _rejoined(c, "server1")
        expect(bmc.orders(c, "server4") == [] and c.boots()["server4"] == boot, "the active node was powered off")


test_fence_ipmilan.fresh = True
test_fence_ipmilan.alone = True  # beside other labs, a power-off can outlast its slot, and the other node then wins
