# SPDX-License-Identifier: Apache-2.0
"""examples/production-pair as on two physical nodes: each node exports a disk of sbd, and a third machine the last.
sbd resets the kernel that it runs on, so this may never run in a container.
Each of the three is lost in turn."""

import time

from harness import iscsi, links
from harness.lives import Lives
from harness.runner import expect
from harness.shared_disk import example, on_both, run_example

MSGWAIT = 25  # seconds, as in the example; a node that sbd resets is gone within this time


def _set_up(c, third):
    nodes = " ".join(node.spec.address for node in c.nodes.values())
    portals = f"{nodes} {third.address}"
    c.pair()
    c.duet("server1", "resource op defaults timeout=80s")
    c.duet("server1", "resource defaults resource-stickiness=100")
    third.start()
    third.run(example("production-pair/disk.sh"), address=third.address, nodes=nodes)
    on_both(c, f"address=$(hostname -i) nodes='{nodes}'\n" + example("production-pair/disk.sh"))
    on_both(c, "echo InitiatorName=iqn.2026-01.invalid.duet:$(hostname) >/etc/iscsi/initiatorname.iscsi\n"
               f"portals='{portals}' watchdog=softdog\n" + example("production-pair/prepare.sh"))
    links.add_addresses(c)
    run_example(c, "production-pair/cluster.sh", portals=portals, map="none",
                link=" ".join(f"{name}={address}" for name, address in links.SECOND.items()))
    c.duet("server1", "resource create life ocf:labtest:Life")
    on_both(c, "")


def _wait_for_all_disks(c):
    c.wait_online(120)
    c.wait(lambda: c.duet("server1", "stonith sbd status", check=False).stdout.count(f"msgwait {MSGWAIT} s") == 6, 60,
           "both nodes read three disks", 8)


def test_each_machine_is_lost(c):
    """The loss of the third machine resets no node. After a power cut of either node, the other one takes over."""
    third = iscsi.Target(c, c.lab.settings)
    _set_up(c, third)
    active = c.wait(lambda: c.where("life"), 60, "the resource runs")
    with Lives(c) as lives:
        _wait_for_all_disks(c)
        boots = [node.boot_id() for node in c.nodes.values()]
        with links.dropping(c, f"ip daddr {third.address} tcp dport 3260", "prerouting"):
            time.sleep(2 * MSGWAIT)
            expect("may soon be unable to use sbd" in c.text_status(active), c.text_status(active))
        expect([node.boot_id() for node in c.nodes.values()] == boots, "a node was reset")
        for victim in (active, c.other(active)):
            _wait_for_all_disks(c)
            heir = c.other(victim)
            boot = c.nodes[heir].boot_id()
            c.nodes[victim].cut_power()
            c.wait(lambda: lives.heard()[-1].node == heir, 45, f"the resource lives on {heir}")
            c.nodes[victim].start()
            c.nodes[victim].wait_booted()
            expect(c.nodes[heir].boot_id() == boot, f"{heir} was reset")
        lives.check_exclusive()


test_each_machine_is_lost.vm, test_each_machine_is_lost.recipe = True, "vm-sbd-targets"
