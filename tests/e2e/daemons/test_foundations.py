# SPDX-License-Identifier: Apache-2.0
"""Operator errors that affect the cluster's own infrastructure: corosync.conf, its addresses, and Duet's units."""

import time

from harness.runner import expect
from lab.settings import VIP

CONF = "/etc/corosync/corosync.conf"
OVERWRITE = f"cp /usr/local/share/lab-stock{CONF} {CONF}"  # as by a wrong answer to dpkg's question


def _refused(c, words, reason):
    c.refused(words, reason, "server4")


def test_no_resource_has_what_the_cluster_needs(c):
    """A resource cannot share an address with corosync, or manage one of the cluster's daemons."""
    c.ready("server4")
    c.pair()
    _refused(c, f"cluster link update 0 server4={VIP}", "the resource VIP")
    _refused(c, f"resource update VIP ip={c.server1.spec.address} nic=eth0", "corosync's address")
    for agent in ("systemd:corosync", "systemd:duetd.service", "systemd:duetd-leave", "service:duet-execd"):
        _refused(c, f"resource create own {agent}", "part of the cluster")


def test_overwritten_corosync_conf(c):
    """Duet refuses to reload an overwritten file. After a manual reload, it warns and runs on until the repair."""
    c.ready("server4")
    c.pair()
    before = c.boots(), c.unit_start("server4")
    c.sh("server4", OVERWRITE)
    _refused(c, "cluster reload corosync", "duet cluster sync")
    c.sh("server4", "corosync-cfgtool -R", check=False)
    c.wait(lambda: "duet cluster reload corosync" in c.text_status("server4"), 15, "the health warns", 0.5)
    daemon = c.unit_start("server4", "duetd")
    c.sh("server4", "systemctl reload duetd")
    expect(c.unit_start("server4", "duetd") == daemon, "duetd has made way for one that cannot join")
    c.duet("server1", "cluster sync")
    c.wait(lambda: c.unit_start("server4", "duetd") != daemon, 15, "the postponed reload", 0.5)
    c.wait_settled()
    expect((c.boots(), c.unit_start("server4")) == before, "the service has suffered")


def test_isolate_spares_the_resources(c):
    """No target wants a managed unit, so `systemctl isolate` would stop it."""
    c.ready("server4")
    before = c.unit_start("server4")
    c.sh("server4", "systemctl isolate multi-user.target")
    time.sleep(2)  # long enough for a stop to be noticed
    expect(c.unit_start("server4") == before and not c.failed_actions(), c.text_status("server4"))


def test_duetd_that_cannot_connect_blocks_no_takeover(c):
    """duetd's failed attempts to connect to corosync do not count as signs of life."""
    c.ready("server4")
    c.sh("server4", f"cp {CONF} /root/good; {OVERWRITE}; corosync-cfgtool -R; cp /root/good {CONF};"
                    "systemctl kill -s KILL duetd")
    c.wait_served("server1", 50)
