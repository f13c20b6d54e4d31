# SPDX-License-Identifier: Apache-2.0
"""Duet's daemons survive crashes and resource exhaustion, and a restarted duetd resumes the handling of an outage."""

import time

from harness.runner import expect, figure
from harness.watch import Watch
from lab import fencehost

DAEMONS = "duetd duet-execd duet-admind duet-webd"


def _pids(c, units=DAEMONS):
    return c.sh("server1", f"systemctl show -P MainPID {units}").split()


def _restarts_haproxy(c):
    before = c.sh("server1", "systemctl show -P MainPID haproxy; systemctl kill -s KILL haproxy")
    c.wait(lambda: _pids(c, "haproxy")[0] not in (before, "0"), 20, "haproxy is restarted in place")


def test_no_start_limit(c):
    """The daemons return after any number of crashes, and nothing else happens."""
    c.ready("server1")
    boots, served = c.boots(), c.unit_start("server1")
    for unit, crashes in (("duetd", 10), ("duet-execd", 32), ("duet-admind", 8)):
        for _ in range(crashes):
            pid, = _pids(c, unit)
            c.sh("server1", f"systemctl kill --kill-whom=main -s KILL {unit}")
            c.wait(lambda: _pids(c, unit)[0] not in (pid, "0"), 10, f"{unit} is restarted")
            if unit == "duetd":
                c.wait_online(15)
        c.wait_settled()
    expect(c.boots() == boots and c.unit_start("server1") == served, "a node or haproxy was restarted")


def _limit(c, pids, option, value):
    """Sets a soft limit as the owner of each process, which needs no capability."""
    for pid in pids:
        c.sh("server1", f"setpriv $(ps -o uid=,gid= -p {pid} | xargs printf '%s=%s --regid=%s' --reuid) --clear-groups "
                        f"prlimit --pid {pid} --{option}={value}:")


def test_shortages(c):
    """Without threads and descriptors, then without memory, each daemon keeps its process, and a stop only waits."""
    c.ready("server1")
    c.sh("server1", "systemctl start duet-webd; systemctl restart duet-admind")
    boots, pids = c.boots(), _pids(c)
    _limit(c, pids, "nproc", 1)
    c.sh("server1", "timeout 3 duet doctor", check=False)
    _limit(c, pids, "nofile", 3)
    c.duet("server4", "node standby server1")
    c.sh("server1", "timeout 1 duet status; timeout 1 duet pcsd status", check=False)
    time.sleep(10)  # longer than systemd's watchdog waits
    expect(c.boots() == boots and _pids(c) == pids, "a daemon has ended")
    _limit(c, pids, "nofile", 1024)
    _limit(c, pids, "nproc", 1024)
    c.wait_served("server4")
    _limit(c, pids, "as", 1)
    c.sh("server4", "timeout 4 sh -c 'for n in $(seq 20); do duet node attribute server1 $(for i in $(seq 10); do "
                    "echo a$n-$i=$(head -c 2000 /dev/urandom | base64 -w0); done); done'", check=False)
    _limit(c, pids, "as", "unlimited")
    expect("out of memory" in c.sh("server1", "journalctl -q -u duetd"), "duetd has not lacked memory")
    c.wait(lambda: c.duet("server4", "node unstandby server1", check=False).returncode == 0, 20, "a change is taken", 1)
    c.wait_settled(60)
    expect(c.boots() == boots and _pids(c) == pids, "a daemon has ended")
    expect(not c.failed_actions(), f"failed actions: {c.failed_actions()}")


def test_restart_in_place_beside_a_lost_peer(c):
    """The peer cannot be fenced. After a reload, a crash and a restart of duetd, haproxy is still restarted."""
    c.ready("server1")
    fencehost.stop(c.journal)
    c.server4.crash()
    c.wait(lambda: not c.is_online("server4"), 15, "server4 is lost")
    for command in ("reload duetd", "kill -s KILL duetd", "restart duet-execd duetd"):
        before = _pids(c, "duetd")
        c.sh("server1", f"systemctl {command}")
        c.wait(lambda: _pids(c, "duetd") != before and c.is_online("server1"), 15, "a new duetd has joined")
    _restarts_haproxy(c)
    fencehost.start(c.lab.settings, c.journal)
    c.wait_online(60)


def test_reload_during_a_failover(c):
    """The survivor's duetd is reloaded before corosync has lost the peer: it takes over without startup-fence-wait."""
    c.ready("server1")
    began = c.now()
    c.server1.freeze()
    c.sh("server4", "systemctl reload duetd")
    c.wait_served("server4", 40)
    figure("takeover from a frozen node with a reload of duetd", c.now() - began, 30)
    c.wait_online(60)


def test_crash_loop_that_blocks_recovery(c):
    """duetd crashes during each of its joins, and haproxy is dead: the node is fenced, and the other one serves."""
    c.ready("server1")
    c.duet("server1", "resource create poison ocf:labtest:Puppet --disabled")
    c.wait_settled()
    fencings = c.fencings()
    agent = "/usr/lib/ocf/resource.d/labtest/Puppet"
    with Watch(c) as watch:
        c.sh("server1", f"sed -i '2i [ ! -e /run/poison ] || systemctl kill -s KILL duetd' {agent}; touch /run/poison;"
                        "systemctl kill -s KILL duetd haproxy")
        began = c.now()
        c.wait(lambda: c.sh("server4", "systemctl show -P MainPID haproxy") != "0", 100, "server4 serves", 1)
        figure("takeover from a node whose duetd crashes in a loop", c.now() - began, 90)
        watch.stop(0.5).check_exclusive()
    expect(c.fencings() == {**fencings, "Node1": fencings["Node1"] + 1}, f"fencings: {c.fencings()}")
    c.wait_online(60)
