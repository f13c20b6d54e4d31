# SPDX-License-Identifier: Apache-2.0
"""Routine work and a hung journal have no node fenced, and the advice to a lone node brings the service back.
Repeated reloads, a unit that starts after multi-user.target, and a boot beside a stopped duetd."""

import re

from harness.runner import expect

DUETD_PID = "systemctl show -P MainPID duetd"


def test_unit_after_multi_user_target(c):
    """A managed unit with After=multi-user.target closes no ordering cycle, so a shutdown is a clean leave."""
    c.ready("server1")
    for node in (c.server1, c.server4):
        node.write("/etc/systemd/system/late.service",
                   "[Unit]\nAfter=multi-user.target\n[Service]\nExecStart=/bin/sleep infinity\n")
        node.sh("systemctl daemon-reload; systemctl enable duetd")
    c.duet("server1", "resource create late systemd:late --group hagroup --wait=20")
    before, newest = set(), {"late.service"}
    while newest:
        newest = set(c.server1.run(["systemctl", "show", "-P", "After", "--", *newest]).stdout.split()) - before
        before |= newest
    expect("multi-user.target" in before and "late.service" not in before, f"late.service starts after {before}")
    fencings = c.fencings()
    c.sh("server1", "systemctl --no-block poweroff", check=False)
    c.wait_served("server4")
    c.wait(lambda: not c.server1.is_on(), 60, "server1 is off")
    c.server1.start()
    c.wait_online(60)
    expect(c.fencings() == fencings, "a node was fenced")


def test_reloads_are_no_crashes(c):
    """duetd returns after each of many reloads."""
    c.ready("server1")
    served = c.unit_start("server1")
    for _ in range(7):
        was = c.server1.sh(DUETD_PID)
        c.sh("server1", "systemctl reload duetd")
        c.wait(lambda: c.server1.sh(DUETD_PID) not in (was, "0"), 10, "a new duetd runs")
        c.wait_online(15)
    expect(c.unit_start("server1") == served, "haproxy was restarted")


def test_hung_journal(c):
    """With journald stopped and its queue full, a node commits changes and fences; its lines arrive afterwards."""
    c.ready("server1")
    was = c.server1.sh(DUETD_PID)
    journal = c.server1.sh("systemctl show -P MainPID systemd-journald").strip()
    c.sh("server1", f"kill -STOP {journal}; for i in 1 2 3; do seq 600 | timeout 0.5 logger; done; true")
    try:
        for rack in ("1", "2", ""):
            c.duet("server1", f"node attribute server1 rack={rack}", timeout=8)
        c.duet("server1", "stonith fence server4 --yes", timeout=15)
    finally:
        c.sh("server1", f"kill -CONT {journal}")
    expect(c.server1.sh(DUETD_PID) == was, "duetd was replaced")
    c.wait(lambda: "rack=2" in c.server1.sh("journalctl -u duetd"), 10, "the lines are in the journal")
    c.wait_online(60)


def test_advice_after_a_lone_boot(c):
    """Both nodes lose power and one returns: the first command that `why` advises brings the service back."""
    c.ready("server1")
    c.duet("server1", "property set startup-fence-wait=2s")
    c.server1.freeze()
    c.server4.crash()
    c.server1.destroy()
    c.server1.start()
    c.wait(lambda: (c.try_status("server1") or {}).get("waiting_for_all"), 30, "server1 waits for server4")
    advice = c.duet("server1", "why hagroup", check=False).stdout
    command = re.search(r"to resolve: start or reconnect server4\n.*?duet (.*)", advice)
    expect(command, advice)
    c.duet("server1", command.group(1) + " --yes")
    c.wait_served("server1")
    c.wait_online(60)
    c.duet("server1", "property unset startup-fence-wait")


def _reboot_beside_stopped_peer(c):
    c.sh("server1", "systemctl --no-block poweroff", check=False)
    c.wait(lambda: not c.server1.is_on(), 60, "server1 is off")
    c.server1.start()
    c.server1.wait_booted()
    c.wait_served("server1", 60)


def test_reboot_beside_a_stopped_duetd(c):
    """A node whose duetd has left cleanly keeps its power when its peer boots, unless nobody there confirms that."""
    c.ready("server1")
    c.pair()
    c.duet("server1", "cluster enable --all")
    c.duet("server1", "property set startup-fence-wait=2s")
    fencings = c.fencings()
    c.sh("server4", "systemctl stop duetd")
    _reboot_beside_stopped_peer(c)
    c.duet("server1", "property set startup-fence-wait=1s")
    expect(c.fencings() == fencings, "server4 was fenced")
    c.sh("server4", "systemctl stop duet-admind.socket duet-admind")
    _reboot_beside_stopped_peer(c)
    expect(c.fencings() != fencings, "server1 serves without a word about server4")
    c.wait_online(60)
    c.duet("server1", "property unset startup-fence-wait")
