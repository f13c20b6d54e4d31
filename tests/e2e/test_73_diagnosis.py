# SPDX-License-Identifier: Apache-2.0
"""How status and doctor report links and stalls, and which users may run them."""

import time

from harness import links
from harness.runner import expect


def _health(c):
    return c.duet("server1", "why health", check=False).stdout


def test_reader(c):
    """A member of duet-read can check the health, but neither export nor change anything."""
    c.ready("server1")
    for groups, words, code in (("duet-read", "status --check", 0), ("duet-read", "events", 0),
                                ("duet-read", "config", 77), ("duet-read", "node standby", 77),
                                ("nogroup", "status --check", 3)):
        done = c.server1.run(f"setpriv --reuid=nobody --regid=nogroup --groups={groups} duet {words}".split(),
                             check=False)
        expect(done.returncode == code, f"{groups}, {words}: {done}")


def test_links(c):
    """Doctor names a lost link 0. That outage and a reboot of the peer leave no warning, but a lossy link gets one."""
    c.ready("server1")
    c.pair()  # pair first, so that duet-admind must learn the address of link 1 from corosync.conf
    links.add_second(c)
    c.duet("server1", "stonith fence server4")
    c.wait_online(60)
    links.wait_connected(c)
    with links.dropping(c, "ip saddr 10.77.0.11 ip daddr 10.77.0.14"):
        c.wait(lambda: "link 0 to server4 is down" in _health(c), 20, "the link is reported", 0.5)
        c.duet("server1", "pcsd status")
        c.lab.host(["nft", "add rule bridge fault lose tcp dport 2224 drop"])
        said = c.duet("server1", "doctor network firewall", check=False).stdout
    expect("link 0 is down too" in said and "firewall-cmd" not in said, said)
    c.wait(lambda: "Health: OK" in _health(c), 20, "no warning is left", 0.5)
    with links.dropping(c, "ip daddr 10.78.0.14 numgen inc mod 3 == 0"):
        c.wait(lambda: "link 1 to server4 is unstable" in _health(c), 70, "the loss is reported", 1)
    for _ in range(2):
        links.wait_connected(c)
        with links.dropping(c, links.LINKS[0]):
            c.wait(lambda: c.sh("server1", "corosync-cfgtool -n").count(" connected") < 2, 15, "link 0 fails", 0.3)
    c.wait(lambda: "link 0 to server4 is unstable: it failed" in _health(c), 15, "the flapping is reported", 1)
    links.wait_connected(c)
    for node in c.nodes:
        c.sh(node, "corosync-cmapctl -C all")
    c.wait_settled()


def test_stall_names_the_present_token(c):
    """The report of a stall names the current token timeout, although it was changed while duetd ran."""
    c.ready("server1")
    c.pair()
    c.duet("server1", "cluster config update totem token=4000")
    c.duet("server4", "cluster stop")
    pid = c.sh("server1", "systemctl show -P MainPID corosync")
    c.sh("server1", f"kill -STOP {pid}")
    time.sleep(4)
    c.sh("server1", f"kill -CONT {pid}")
    c.wait(lambda: "its token is 4s" in _health(c), 15, "the stall is reported", 0.5)
