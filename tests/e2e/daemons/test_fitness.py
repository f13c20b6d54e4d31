# SPDX-License-Identifier: Apache-2.0
"""A node that is alive but unfit: both nodes say why, and the service goes on.
A missing executor; a standby and a join with a full disk."""

from harness.runner import expect

DUETD_PID = "systemctl show -P MainPID duetd"
BREAK_EXECUTOR = 'mount --bind /bin/false /usr/sbin/duet-execd; kill -9 "$(systemctl show -P MainPID duet-execd)"'


def both_say(c, text, timeout=20):
    for node in c.nodes:
        c.wait(lambda: text in c.duet(node, "why health", check=False).stdout, timeout, f"{node} says: {text}", 0.3)


def test_executor_stays_away(c):
    """Without an executor, a passive node gets no resources and an active one is replaced; the health is not OK."""
    c.ready("server1")
    c.sh("server4", BREAK_EXECUTOR)
    both_say(c, "server4 cannot monitor, start or stop resources")
    refused = c.duet("server1", "resource move hagroup server4", check=False)
    expect(refused.returncode != 0 and "duet-execd is not running" in refused.stderr, refused.stderr)
    c.sh("server4", "umount -l /usr/sbin/duet-execd; systemctl reset-failed; systemctl restart duet-execd")
    c.wait_settled()
    c.sh("server1", BREAK_EXECUTOR + "; systemctl kill -s KILL haproxy")
    both_say(c, "server1 cannot monitor, start or stop resources")
    expect("UNKNOWN" in c.duet("server4", "status --check", check=False).stdout, c.text_status("server4"))
    c.wait_served("server4", 70)
    c.wait_online(60)


def test_standby_with_a_full_disk(c):
    """The active node's disk fills up: both warn, a standby moves the group, and it is saved after the repair."""
    c.ready("server4")
    c.fill_store("server1")
    c.duet("server1", "resource move hagroup server1 --wait=20")
    both_say(c, "server1 cannot store changes: /var/lib/duet is full")
    daemon = c.sh("server1", DUETD_PID + "; systemctl reload duetd")
    done = c.duet("server4", "node standby server1 --wait=20")
    expect("not saved until server1" in done.stdout + done.stderr, done.stdout + done.stderr)
    c.wait_served("server4")
    expect(c.sh("server1", DUETD_PID) == daemon, "the reload did not wait for the disk")
    c.sh("server1", "mount -o remount,size=64m /var/lib/duet; fallocate -l 52m /var/lib/duet/ballast;"
                    "fallocate -l $(($(df --output=avail /var/lib/duet | tail -1) - 3000))k /var/lib/duet/more")
    c.wait(lambda: c.sh("server1", DUETD_PID) != daemon, 15, "the reload is carried out")
    both_say(c, "server1 may soon be unable to store changes: /var/lib/duet is almost full")
    c.wait(lambda: "node standby server1" in c.duet("server1", "history").stdout, 15, "the standby is committed")
    c.sh("server1", "rm /var/lib/duet/ballast")
    c.duet("server1", "node unstandby server1")
    c.wait_settled()


def test_joiner_with_a_full_disk(c):
    """A node that cannot store what it missed does not keep the other from restarting haproxy."""
    c.ready("server1")
    fencings = c.fencings()
    c.fill_store("server4")
    c.sh("server4", "systemctl stop duetd; cat /dev/zero >>/var/lib/duet/filler; true")
    c.sh("server1", "for i in $(seq 40); do duet node attribute server1 a$i=$(head -c 3000 /dev/urandom | base64 -w0);"
                    "done")
    c.sh("server4", "systemctl start duetd")
    both_say(c, "server4 cannot join the cluster", 30)
    started = c.unit_start("server1")
    c.sh("server1", "systemctl kill -s KILL haproxy")
    c.wait(lambda: c.unit_start("server1") != started, 15, "haproxy is restarted")
    c.wait_served("server1")
    refused = c.duet("server1", "node attribute server1 rack=1", check=False)
    expect("duet cluster stop server4" in refused.stderr, refused.stderr)
    c.duet("server4", "cluster stop")
    c.duet("server1", "node attribute server1 rack=1")
    expect(c.fencings() == fencings, "a node was fenced")
    c.sh("server4", "mount -o remount,size=64m /var/lib/duet")
    c.ready("server1")
