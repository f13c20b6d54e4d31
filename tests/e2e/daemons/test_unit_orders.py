# SPDX-License-Identifier: Apache-2.0
"""Stopping and restarting Duet's units and corosync, in any order, is a clean leave or a harmless restart."""

import itertools

from harness.runner import expect
from harness.watch import Watch
from lab import debs

MAIN = ("duet-execd", "duetd", "corosync")
SOCKETS = ("duet-execd.socket", "duet-execd-admin.socket", "duetd.socket", "duetd-read.socket")
KILL_EXECUTOR = "systemctl kill --kill-whom=main -s KILL duet-execd"
COROSYNC_UPGRADE = "DPKG_MAINTSCRIPT_PACKAGE=corosync /var/lib/dpkg/info/corosync.postinst configure 3.1.0"


def _serving(c):
    return [node for node in c.nodes if c.sh(node, "systemctl is-active haproxy", check=False) == "active"]


def _play(c, scripts, prepare=None):
    """Runs each script on the serving node. Afterwards that node is a member, or the other one serves."""
    c.ready("server1")
    if prepare:
        prepare()
    boots, fencings = c.boots(), c.fencings()
    with Watch(c) as watch:
        for script in scripts:
            node, = _serving(c)
            other = c.other(node)
            c.sh(node, "systemctl reset-failed corosync; set -e; " + script, timeout=90)  # corosync has a start limit
            if c.sh(node, "systemctl is-active duetd", check=False) in ("inactive", "failed") and "stop" in script:
                c.wait(lambda: _serving(c) == [other], 15, f"{script}: only {other} serves")
                c.sh(node, "systemctl start duetd")
            c.wait(lambda: c.sh(node, "pidof duet-execd", check=False), 10, f"{script}: the executor runs")
            c.wait_online(20)
            c.wait(lambda: c.where("haproxy"), 15, f"{script}: haproxy runs")
            expect(c.boots() == boots and c.fencings() == fencings, f"{script}: a node was fenced")
        watch.stop(0.5).check_exclusive()
    expect(not c.failed_actions(), f"failed actions: {c.failed_actions()}")
    c.wait_settled()


def _orders(units, sizes):
    return [order for size in sizes for order in itertools.permutations(units, size)]


def _one_by_one(verb, order):
    return "; ".join(f"systemctl {verb} {unit}" for unit in order)


def test_every_order_in_one_command(c):
    """One command stops or restarts each subset of duetd, duet-execd and corosync, in each order."""
    _play(c, [f"systemctl {verb} {' '.join(order)}" for verb in ("stop", "restart")
              for order in _orders(MAIN, (1, 2, 3))])


def test_every_order_one_by_one(c):
    """Separate commands stop or restart the units in each order, also just after a reload or restart of duetd."""
    _play(c, [_one_by_one(verb, order) for verb in ("stop", "restart") for order in _orders(MAIN, (3,))]
          + [f"systemctl {first} duetd; systemctl {second}" for first in ("reload", "restart")
             for second in ("stop duetd", "stop corosync", "restart corosync")])


def test_stop_after_a_crash(c):
    """A stop between a crash of duetd and its restart is a clean leave, and so is one at any moment of that restart."""
    crash = "kill -9 $(systemctl show -p MainPID --value duetd)"
    # The command stops nothing if it loses its connection to duetd, and says "try again".
    cluster_stop = "duet cluster stop || { [ $? = 102 ] && duet cluster stop; }"
    _play(c, [f"{crash}; sleep {pause}; systemctl stop duetd" for pause in (0.05, 0, 0.2, 0.25, 0.3)]
          + [f"{crash}; sleep 0.05; {stop}" for stop in ("systemctl stop corosync", cluster_stop)]
          + [f"{crash}; sleep 0.05; systemctl restart corosync", "systemctl restart duetd-leave"])


def test_stop_after_a_crash_of_both_daemons(c):
    """duet-execd comes back for the leave that duetd-leave.service makes."""
    _play(c, ["kill -9 $(systemctl show -p MainPID --value duetd duet-execd); systemctl stop duetd"])


def test_agents_are_answered_in_an_interrupted_leave(c):
    """duetd is killed during its leave. The duetd that finishes the leave answers the calls of a stopping agent."""
    def add_agent():
        c.duet("server1", "resource create slow ocf:labtest:Puppet --group hagroup")
        c.wait_started("slow", "server1")
        for name in c.nodes:
            c.sh(name, "mkdir -p /run/puppet/slow; echo 'for n in $(seq 20); do attrd_updater -n step -U $n;"
                       " sleep 0.1; done' >/run/puppet/slow/stop.sh")

    kill = ("until grep -q 'stop begin' /var/log/puppet.log; do sleep 0.05; done;"
            "kill -9 $(systemctl show -p MainPID --value duetd)")
    _play(c, [f": >/var/log/puppet.log; ({kill}) & systemctl {job}; until grep -q 'stop [0-9]' /var/log/puppet.log;"
              " do sleep 0.1; done" for job in ("restart corosync", "stop duetd")], add_agent)
    for name in c.nodes:
        c.sh(name, "rm /run/puppet/slow/stop.sh")
    c.duet("server1", "resource delete slow")


def test_status_in_an_interrupted_leave(c):
    """Root sees the cluster while duetd-leave.service works, and other commands say what goes on."""
    c.ready("server1")
    c.duet("server1", "resource create slow ocf:labtest:Puppet --group hagroup")
    c.wait_started("slow", "server1")
    c.sh("server1", "mkdir -p /run/puppet/slow; : >/var/log/puppet.log; touch /run/puppet/slow/hold;"
                    "echo 'while [ -e /run/puppet/slow/hold ]; do sleep 0.1; done' >/run/puppet/slow/stop.sh;"
                    "systemctl --no-block stop duetd;"
                    "until grep -q 'stop begin' /var/log/puppet.log; do sleep 0.05; done;"
                    "kill -9 $(systemctl show -p MainPID --value duetd)")
    c.wait(lambda: "hagroup" in c.sh("server1", "duet status", check=False), 10, "the status is shown")
    c.refused("resource disable slow", "this node is leaving the cluster", "server1")
    c.sh("server1", "rm /run/puppet/slow/hold /run/puppet/slow/stop.sh")
    c.wait_served("server4", 20)
    c.wait(lambda: "duetd is not running" in c.sh("server1", "duet status 2>&1", check=False), 20, "it has left")
    c.sh("server1", "systemctl start duetd")
    c.wait_online(20)
    c.duet("server4", "resource delete slow")


def test_sockets_and_patterns(c):
    """The sockets alone and before their daemons, and all units at once; a stop of all leaves no daemon running."""
    # systemd reports a stop as cancelled if duetd has asked for its executor again meanwhile.
    _play(c, [f"systemctl stop {socket} || true" for socket in SOCKETS]
          + ["systemctl restart duet-execd.socket", "systemctl restart duetd.socket || true",
             "systemctl restart duetd"]
          + [f"systemctl {verb} {' '.join(SOCKETS + MAIN)}" for verb in ("restart", "stop")]
          + ["set +e; " + _one_by_one("stop", SOCKETS + MAIN),
             "systemctl restart 'duet*'", "systemctl restart 'duet*' corosync",
             "systemctl stop 'duet*'; ! pidof duetd duet-execd duet-admind"])


def test_socket_outlasts_the_leave(c):
    """Agents ask duetd while they stop, so its socket stays until it has left, also if systemd closes that first."""
    c.ready("server1")
    c.duet("server1", "resource create slow ocf:labtest:Puppet --group hagroup")
    c.wait_started("slow", "server1")
    c.sh("server1", "mkdir -p /run/puppet/slow; echo 5 >/run/puppet/slow/stop.delay; : >/var/log/puppet.log;"
                    "systemctl --no-block restart duetd;"
                    "until grep -q 'stop begin' /var/log/puppet.log; do sleep 0.1; done;"
                    "/usr/libexec/duet/duet-unit-hook stop-socket /run/duet/duetd.sock;"
                    "test -S /run/duet/duetd.sock; found=$?; rm /run/puppet/slow/stop.delay; exit $found")
    c.wait_served("server4", 20)
    c.wait_online(20)
    c.duet("server4", "resource delete slow")


def test_every_order_with_sockets(c):
    """Any three of the daemons, corosync and the two main sockets, with at least one socket, in each order."""
    orders = [order for order in _orders(MAIN + SOCKETS[::2], (3,)) if set(order) != set(MAIN)]
    _play(c, [f"systemctl {verb} {' '.join(order)} || true" for verb in ("stop", "restart") for order in orders])


test_every_order_with_sockets.long = True


def test_package_upgrades(c):
    """Duet's package is installed again and corosync's runs its upgrade script, one right after the other."""
    with open(debs.make(c.build_dir).files["duet"], "rb") as package:
        content = package.read()
    for node in c.nodes.values():
        node.write("/root/duet.deb", content)
    _play(c, [f"dpkg -i /root/duet.deb; {COROSYNC_UPGRADE}", f"{COROSYNC_UPGRADE}; dpkg -i /root/duet.deb"])


def test_executor_crashes_during_the_leave(c):
    """duet-execd is killed while duetd stops, also with all other units and at a shutdown: the leave is clean."""
    for command in ("stop duetd", "stop 'duet*'", "poweroff"):
        c.ready("server1")
        c.duet("server1", "resource create slow ocf:labtest:Puppet --group hagroup")
        c.wait_started("slow", "server1")
        fencings = c.fencings()
        with Watch(c) as watch:
            c.sh("server1", "mkdir -p /run/puppet/slow; echo 2 >/run/puppet/slow/stop.delay; : >/var/log/puppet.log;"
                            f"systemctl --no-block {command};"
                            f"until grep -q 'stop begin' /var/log/puppet.log; do sleep 0.1; done; {KILL_EXECUTOR}")
            c.wait_served("server4", 14)
            c.wait(lambda: c.node_state("server1", "server4").get("state") == "offline", 10, "server1 has left")
            watch.stop(0.5).check_exclusive()
        expect(c.fencings() == fencings, f"{command}: a node was fenced")
        c.duet("server4", "resource delete slow")
    c.wait(lambda: not c.server1.is_on(), 30, "server1 has shut down")


def test_executor_crashes_during_a_restart(c):
    """duet-execd is killed while duetd leaves for a restart. Its socket, restarted or stopped too, listens again."""
    def add_agent():
        c.duet("server1", "resource create slow ocf:labtest:Puppet --group hagroup")
        c.wait_started("slow", "server1")
        for name in c.nodes:
            c.sh(name, "mkdir -p /run/puppet/slow; echo 2 >/run/puppet/slow/stop.delay")

    kill = f"until grep -q 'stop begin' /var/log/puppet.log; do sleep 0.1; done; {KILL_EXECUTOR}"
    _play(c, [f": >/var/log/puppet.log; ({kill}) & {command}; systemctl start duetd duet-execd.socket"
              for command in ("systemctl restart 'duet*'", "systemctl restart duetd duet-execd.socket",
                              "systemctl --no-block restart duetd; systemctl stop duet-execd.socket || true")],
          add_agent)
    for name in c.nodes:
        c.sh(name, "rm /run/puppet/slow/stop.delay")
    c.duet("server1", "resource delete slow")


def test_orders_with_the_pacemaker_unit(c):
    """The unit of the package duet-pcs changes none of this, also around a crash of duetd."""
    for node in c.nodes:
        c.install(node, debs.make(c.build_dir).files["duet-pcs"])
    crash = "kill -9 $(systemctl show -p MainPID --value duetd)"
    _play(c, [f"{crash}; sleep {pause}; systemctl {verb} pacemaker"
              for verb in ("stop", "restart") for pause in (0.05, 0.25)]
          + [_one_by_one(verb, order) for verb in ("stop", "restart")
             for order in _orders(("pacemaker", "corosync"), (2,))]
          + ["systemctl restart 'duet*'", "systemctl stop duetd; systemctl start duetd; systemctl is-active pacemaker",
             "systemctl reload duetd; systemctl stop pacemaker", COROSYNC_UPGRADE])


test_orders_with_the_pacemaker_unit.fresh = True
