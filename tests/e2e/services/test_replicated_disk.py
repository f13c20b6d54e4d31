# SPDX-License-Identifier: Apache-2.0
"""examples/drbd-pair on virtual machines, whose kernel has DRBD 8.4.
A panic during writes, and a stale copy."""

import subprocess
import time

from harness.cluster import DEVICE
from harness.roles import promoted, wait_promoted
from harness.runner import expect
from lab import example

# A number is printed when its file is on both disks.
WRITER = """
import os, sys
directory = os.open("/srv/data", os.O_RDONLY)
for number in range(int(sys.argv[1]), int(sys.argv[2])):
    with open(f"/srv/data/file-{number}", "w") as file:
        file.write(f"{number}\\n")
        file.flush()
        os.fsync(file.fileno())
    os.fsync(directory)
    print(number, flush=True)
"""
CUT = "table inet drbd { chain in { type filter hook input priority 0; tcp dport 7789 drop; tcp sport 7789 drop; }; }"


def _serves(c, node):
    wait_promoted(c, "disk-clone", node, 60)
    c.wait_started("address", node, 40)


def _wait_in_sync(c, node):
    c.wait(lambda: c.sh(node, "drbdadm dstate data", check=False) == "UpToDate/UpToDate", 30, "both copies up to date")


def _write(c, node, first, last):
    return set(c.nodes[node].run(["python3", "-c", WRITER, str(first), str(last)], timeout=120).stdout.split())


def _expect_files(c, node, synced):
    stored = set(c.sh(node, "cat /srv/data/file-*").split())
    expect(synced <= stored, f"of {len(synced)} synced files, {node} lacks {sorted(synced - stored)}")


def _panic_while_writing(c, node):
    """Panics the node's kernel during writes. Returns the numbers of the files that were synced before the panic."""
    with c.nodes[node].popen(["python3", "-c", WRITER, "0", "2000"], stdout=subprocess.PIPE, text=True) as writer:
        synced = {writer.stdout.readline().strip() for _ in range(20)}
        expect("" not in synced, "the writer has ended")
        c.nodes[node].panic()
        _serves(c, c.other(node))
        writer.kill()
        return synced | set(writer.stdout.read().split())


def _mirrored(c):
    """Follows the example's page; returns the node that serves."""
    c.duet("server1", "resource op defaults timeout=80s")
    c.duet("server1", DEVICE.replace(" op ", " notice=yes op "))
    for node in c.nodes.values():
        example.run(node, f"{example.DISK_IN_NODE}/prepare.sh", "duet", disk="/dev/vdc")
    example.run(c.server1, f"{example.DISK_IN_NODE}/cluster.sh", "duet")
    active = c.wait(lambda: c.where("address"), 60, "the address is started")
    _wait_in_sync(c, active)
    for script in ("prepare.sh", "cluster.sh"):
        again = c.nodes[active].run([f"{example.DISK_IN_NODE}/{script}"], check=False, env={"disk": "/dev/vdc"})
        expect("nothing was changed" in again.stderr, f"{script} on disks in use: {again.stderr}")
    return active


def test_panic_and_a_stale_copy(c):
    """Every synced file outlasts a kernel panic; the node that has missed writes is promoted only after its resync."""
    victim = _mirrored(c)
    heir = c.other(victim)
    c.wait_settled(60)
    synced = _panic_while_writing(c, victim)
    c.nodes[heir].run(["nft", CUT])
    _expect_files(c, heir, synced)
    synced |= _write(c, heir, 5000, 5010)

    c.nodes[victim].wait_booted()
    c.wait_online(120)
    c.wait(lambda: "Secondary/" in c.sh(victim, "drbdadm role data", check=False), 60, "DRBD on the returned node")
    c.duet(heir, f"node standby {heir} --force")
    c.wait(lambda: "Unconfigured" in c.sh(heir, "cat /proc/drbd") or "cs:" not in c.sh(heir, "cat /proc/drbd"), 60,
           "DRBD is stopped on the good copy")
    # The stale copy must not be promoted, even if its agent gives it the highest score.
    c.sh(victim, "/usr/libexec/duet/tools/crm_attribute -l reboot -n master-disk -v 10000")
    why = c.duet(victim, "why disk-clone", check=False).stdout
    time.sleep(20)  # long enough for a wrong promotion
    expect(not promoted(c, "disk-clone", victim) and not c.failed_actions(victim), c.text_status(victim))
    expect("outdated" in why, why)

    c.sh(heir, "nft delete table inet drbd")
    c.duet(heir, f"node unstandby {heir}")
    _wait_in_sync(c, victim)
    # The standby is refused until the agent's next monitor has given the copy a promotion score.
    c.wait(lambda: c.duet(heir, f"node standby {heir}", check=False).returncode == 0, 60, "the standby is accepted", 5)
    _serves(c, victim)
    _expect_files(c, victim, synced)
    expect(not c.failed_actions(victim), c.text_status(victim))
    expect(c.fencings()[c.nodes[heir].spec.domain] == 0, f"fencings: {c.fencings()}")


test_panic_and_a_stale_copy.vm = True
test_panic_and_a_stale_copy.fresh = True
