# SPDX-License-Identifier: Apache-2.0
"""Links that flap, a path that loses large packets, and a quorum device: the right node survives."""

import glob
import os
import subprocess
import tempfile
import time

from harness import links
from harness.runner import expect

DEVICE = r"device {{\nmodel: net\nvotes: 1\nnet {{\nhost: {}\ntls: off\n}}\n}}"


def _flap(c):
    links.add_second(c)
    time.sleep(10)  # knet treats a new link like one that has just failed
    for number in range(2):
        faults = links.flap(c, number, "server1")
        expect(not faults, "; ".join(faults))


def _restart_with(c, edit, then=""):
    """Restarts the cluster with this sed command applied to corosync.conf."""
    c.pair()
    c.duet("server1", "cluster stop --all")
    for name in c.nodes:
        c.sh(name, f"sed -i '{edit}' /etc/corosync/corosync.conf; {then}")
    c.duet("server1", "cluster start --all --wait")


def test_flapping_link(c):
    """One of two links fails twice in a row, and no node is fenced."""
    c.ready("server1")
    _flap(c)


def test_flapping_link_in_passive_mode(c):
    """A flapping link causes no fencing on a pair with the settings of version 0.2.0 and a new second link."""
    _restart_with(c, "/link_mode/d")
    c.ready("server1")
    _flap(c)
    _restart_with(c, "")  # clears the unstable-link warning, which would hide the next tests' warnings


def _lose_large_packets(c, active, sender):
    c.ready(active)
    c.wait_heartbeats()
    boots, served = c.boots(), c.unit_start(active)
    with links.dropping(c, "meta length > 1300"):
        c.sh(sender, f"timeout 2 duet resource meta VIP description={os.urandom(800).hex()}", check=False)
        end = time.monotonic() + 50
        c.wait(lambda: c.boots() != boots or "Health: OK" not in c.text_status(active), 10, "the stall is reported", 1)
        while c.boots() == boots and time.monotonic() < end:
            time.sleep(0.5)
    c.wait_online(90)
    expect(c.boots()[active] == boots[active], f"{active}, which served, was fenced")
    expect(c.unit_start(active) == served, "haproxy was restarted")


def test_large_packets_of_the_active_node(c):
    """The active node's large packets are lost and the ring stalls: the health says so, and that node survives."""
    _lose_large_packets(c, "server1", "server1")


def test_large_packets_of_the_passive_node(c):
    """The active node also survives if the passive node's large packets are lost."""
    _lose_large_packets(c, "server1", "server4")


def test_quorum_device(c):
    """The active node hangs, and corosync waits for the device's vote: that is no missed fencing slot."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["apt-get", "download", "corosync-qdevice", "corosync-qnetd"], cwd=folder, check=True,
                       capture_output=True, timeout=120)
        for path in glob.glob(f"{folder}/*.deb"):
            for name, node in c.nodes.items():
                with open(path, "rb") as package:
                    node.write("/root/vote.deb", package.read())
                c.sh(name, "dpkg-deb --fsys-tarfile /root/vote.deb | tar x --keep-directory-symlink -C /")
    # The node that survives stands in for the third machine.
    c.sh("server1", "mkdir -p /run/corosync-qnetd; systemd-run corosync-qnetd -f -4 -s off")
    _restart_with(c, f"s/two_node: 1/{DEVICE.format(c.server1.spec.address)}/",
                  "systemctl daemon-reload; systemctl start corosync corosync-qdevice")
    c.ready("server4")
    c.wait_heartbeats()
    c.sh("server4", "systemctl restart corosync-qdevice")  # the device's timeout counts from this contact
    frozen = c.now()
    c.server4.freeze()
    c.wait_served("server1", 60)
    expect(c.dispatched("server1", frozen) - frozen > 7, "corosync did not wait for the vote")
    expect("missed its fencing slot" not in c.sh("server1", "journalctl -b -u duetd"), "the wait counted as lateness")


test_flapping_link_in_passive_mode.fresh = True
test_large_packets_of_the_active_node.fresh = True
test_large_packets_of_the_passive_node.fresh = True
test_quorum_device.fresh = True
