# SPDX-License-Identifier: Apache-2.0
"""How status and doctor report links and stalls, and which users may run them.
Lost and unstable links, a pulled cable, a corosync that cannot start, and the group duet-read."""

import time

from harness import links
from harness.runner import expect
from lab import fencehost


def _health(c):
    return c.duet("server1", "why health", check=False).stdout


def test_reader(c):
    """A member of duet-read can check the health and ask why, but neither export nor change anything."""
    c.ready("server1")
    for groups, words, code in (("duet-read", "status --check", 0), ("duet-read", "events", 0),
                                ("duet-read", "why", 1), ("duet-read", "why-not VIP server4", 0),
                                ("duet-read", "why nothing", 105), ("nogroup", "why", 77),
                                ("duet-read", "config", 77), ("duet-read", "node standby", 77),
                                ("nogroup", "status --check", 3)):
        done = c.server1.run(f"setpriv --reuid=nobody --regid=nogroup --groups={groups} duet {words}".split(),
                             check=False)
        expect(done.returncode == code, f"{groups}, {words}: {done}")
        expect(groups != "duet-read" or "may not view" not in done.stderr, f"{words}: {done.stderr}")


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


def test_an_unplugged_node_says_so(c):
    """The active node loses its cable while the fence host is down. It blames itself, and advises no confirmation."""
    c.ready("server1")
    c.pair()
    c.duet("server1", "stonith update vmfence timeout=2")
    fencehost.stop(c.journal)
    port = c.server1.unplug()
    c.wait(lambda: "could not be fenced" in _health(c), 40, "the fencing has failed", 0.5)
    first = c.duet("server1", "status --check", check=False).stdout
    expect(first.startswith("DUET CRITICAL - server1 is cut off") and "has no carrier" in first, first)
    for words in ("why server4", "why VIP", "doctor corosync network", "resource create spare ocf:heartbeat:Dummy"):
        done = c.duet("server1", words, check=False)
        said = done.stdout + done.stderr
        expect("has no carrier" in said and "stonith confirm" not in said, f"{words}: {said}")
    said = c.duet("server4", "why server1", check=False).stdout
    expect("carrier" not in said, f"the peer says: {said}")
    c.server1.plug(port)
    c.wait(lambda: "carrier" not in _health(c), 10, "the carrier is back", 0.3)
    fencehost.start(c.lab.settings, c.journal)
    c.wait_online(120)


test_an_unplugged_node_says_so.fresh = True  # the health reports the stall of the test before for ten minutes


def test_doctor_names_a_corosync_that_cannot_start(c):
    """The peer's duetd runs without corosync. Doctor sends the administrator to its journal, not to the firewall."""
    c.ready("server1")
    c.pair()
    c.duet("server4", "cluster stop")
    c.server4.write("/run/systemd/system/corosync.service.d/broken.conf", "[Service]\nExecStartPre=/bin/false\n")
    c.sh("server4", "systemctl daemon-reload; systemctl start duetd")
    said = c.duet("server1", "doctor corosync", check=False).stdout
    expect("corosync on server4 is not running" in said and "firewall" not in said, said)
    c.sh("server4", "rm -r /run/systemd/system/corosync.service.d; systemctl daemon-reload; systemctl restart corosync")
    c.wait_online(60)
