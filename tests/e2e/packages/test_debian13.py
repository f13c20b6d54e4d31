# SPDX-License-Identifier: Apache-2.0
"""Nodes with Debian 13 and the packages that `tools/test debian13` has built for it."""

from harness.runner import expect
from harness.watch import Watch
from lab import debian13


def test_fail_over(c):
    """The group moves at a standby, recovers from a killed haproxy, and is taken over after a power cut."""
    c.fresh("debian13", debian13.packages())
    expect(c.sh("server1", "cat /etc/debian_version").startswith("13."), "the nodes do not run Debian 13")
    c.ready("server4")
    c.duet("server4", "node standby server4 --wait=30")
    c.wait_served("server1")
    c.duet("server1", "node unstandby server4")
    c.duet("server1", "resource move hagroup server1 --wait=30", check=False)
    before = c.unit_start("server1")
    c.sh("server1", "pkill -9 haproxy")
    c.wait(lambda: c.failed_actions() and c.unit_start("server1") != before, 10, "haproxy is restarted")
    c.wait_served("server1")
    with Watch(c) as watch:
        c.server1.crash()
        c.wait_served("server4")
        seen = watch.stop(2)
    seen.check_exclusive()
    fenced = seen.fenced("Node1")
    expect(fenced and fenced[0] <= seen.held("server4")[0], "server4 took the address before server1 was fenced")
    c.wait_online(60)


test_fail_over.own_lab = True
