# SPDX-License-Identifier: Apache-2.0
"""Requests to shut corosync down under a running duetd."""

from harness.runner import expect


def test_halting_corosync_is_vetoed(c):
    """`corosync-cfgtool -H` fails on both nodes and changes nothing; stopping its unit moves the service."""
    c.ready("server1")
    boots, served = c.boots(), c.unit_start("server1")
    for name, node in c.nodes.items():
        done = node.run(["corosync-cfgtool", "-H"], check=False)  # its exit code is 0 in either case
        expect("Could not shutdown" in done.stdout + done.stderr, f"corosync was halted on {name}: {done.stdout}")
        c.wait(lambda name=name: "refused a request to shut corosync down" in c.sh(name, "journalctl -b -u duetd"),
               5, f"the veto is in the journal of {name}")
    c.wait_settled()
    expect(c.unit_start("server1") == served, "haproxy was restarted")
    c.sh("server1", "systemctl stop corosync")
    c.wait_served("server4")
    expect(c.boots() == boots, "a node was fenced")
