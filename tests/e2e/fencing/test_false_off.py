# SPDX-License-Identifier: Apache-2.0
"""Fence devices that report a running node as off."""

import time

from harness.runner import expect
from harness.watch import Watch

AGENT = """#!/bin/sh
while IFS== read -r name value; do [ "$name" != action ] || action=$value; done
case $action in
  metadata) echo '<resource-agent name="fence_site"><parameters><parameter name="plug"><content type="string"/>
    </parameter></parameters><actions><action name="on"/><action name="off"/><action name="reboot"/>
    <action name="status"/><action name="monitor"/></actions></resource-agent>';;
  status) [ ! -e /run/says-off ] || exit 2;;
  off) touch /run/ordered; exit 1;;
esac
"""

RACK = AGENT.replace("touch /run/ordered; exit 1;;", "touch /run/ordered;;").replace("  off)", "  off | on)")


def _pause(c):
    c.server1.freeze()
    time.sleep(4)
    c.server1.thaw()
    time.sleep(2)  # long enough for an order


def _ordered(c):
    return [name for name in c.nodes if c.sh(name, "rm -fv /run/ordered")]


def _reasons(c):
    return [c.duet(name, "why health", check=False).stdout for name in c.nodes]


def _says_off(c, wanted):
    for name in c.nodes:
        c.sh(name, f"{'touch' if wanted else 'rm'} /run/says-off")


def _fencing_fails(c):
    c.wait(lambda: c.where("VIP", "server4") == "server4" or "could not be fenced" in c.text_status("server4"), 60,
           "the end of a fencing attempt", 0.5)
    expect(c.where("VIP", "server4") != "server4", "server4 has taken the address of a running node")


def test_false_off(c):
    """Within the token, neither a pause nor a cut leads to a power-off. After an opt-in one does, but only once."""
    c.ready("server1")
    c.pair()
    for name, node in c.nodes.items():
        node.write("/usr/sbin/fence_site", AGENT.encode())
        c.sh(name, "chmod 755 /usr/sbin/fence_site")
    # The device goes wrong between two of its checks.
    c.duet("server1", "stonith create site fence_site pcmk_host_list=server1,server4 op monitor interval=1h")
    c.duet("server1", "stonith disable vmfence")
    c.duet("server1", "cluster config update totem token=30000")
    c.wait(lambda: not any("fence device site" in text for text in _reasons(c)), 20, "the device has answered", 0.5)
    _says_off(c, True)
    _pause(c)
    c.lab.cut_nodes(True)
    time.sleep(3)
    c.lab.cut_nodes(False)
    expect(not _ordered(c), "a power-off was ordered on the word of an unknown agent")

    c.duet("server1", "property set power-state-check=true")
    c.wait_heartbeats()
    _pause(c)
    c.wait(lambda: all("site has reported a running node as off" in text for text in _reasons(c)), 15,
           "the refuted answer in the health of both nodes")
    expect("server4" in _ordered(c), "power-state-check=true had no effect")
    # The plugs are stale too, which alone would prevent an order. An "on" ends that, but not the distrust.
    _says_off(c, False)
    c.wait(lambda: not any("FAILED" in c.text_status(name) for name in c.nodes), 40, "the plugs count again", 0.5)
    time.sleep(10)  # until the rate limit allows power-state queries again
    _says_off(c, True)
    _pause(c)
    expect(not _ordered(c), "the refuted device was believed again")

    c.duet("server1", "property set power-state-check=auto")
    expect("power-state-check" not in c.duet("server1", "property").stdout, "auto was stored")
    _says_off(c, False)
    for words in ("enable vmfence", "disable site", "enable site"):
        c.duet("server1", "stonith " + words)
    c.wait(lambda: all("site has reported" not in text for text in _reasons(c)), 10, "no warning")
    c.duet("server1", "stonith delete site")
    c.duet("server1", "cluster config update totem token=3000")


def test_stale_plug(c):
    """The serving node's plug is off while it runs. Its cable is pulled, and the other node starts nothing, not even
    after a restart of its duetd. With the right device again, it takes over."""
    c.ready("server1")
    for name, node in c.nodes.items():
        node.write("/usr/sbin/fence_site", RACK.encode())
        c.sh(name, "chmod 755 /usr/sbin/fence_site")
    c.duet("server4", "stonith create site fence_site pcmk_host_map=server1:old op monitor interval=3s")
    c.duet("server4", "stonith update vmfence pcmk_host_map=server4:Node4")
    c.sh("server4", "touch /run/says-off")
    c.wait(lambda: all("the plug 'old' of site was reported as off" in c.text_status(name) for name in c.nodes), 30,
           "the stale plug in the health of both nodes", 0.5)
    expect("cannot be fenced" in c.duet("server1", "simulate --down server1", check=False).stdout,
           "the simulation promises a failover")
    with Watch(c) as watch:
        c.server1.unplug()
        _fencing_fails(c)
        first = c.unit_start("server4", "duetd")
        c.sh("server4", "systemctl reload duetd")
        c.wait(lambda: c.unit_start("server4", "duetd") != first, 20, "a new duetd", 0.2)
        _fencing_fails(c)
        expect(not _ordered(c), "the stale plug was switched")
        c.duet("server4", "stonith update vmfence 'pcmk_host_map=server1:Node1;server4:Node4'")
        c.wait_served("server4", 60)
        watch.stop(0.5).check_exclusive()
    c.wait_online(60)
    c.duet("server4", "stonith delete site")
    c.sh("server4", "rm /run/says-off")


# The pauses of the test before it lower the health for ten minutes once the token is short again.
test_stale_plug.fresh = True
