# SPDX-License-Identifier: Apache-2.0
"""`duet node reboot`.
Under load, its refusals, and a node that does not come back."""

import subprocess
import time

from harness.runner import expect, figure
from harness.watch import Watch


def _ready(c):
    c.ready("server1")
    c.pair()
    c.duet("server1", "cluster enable --all")


def _wait_rebooted(c, before, names):
    """Waits for a new boot of these nodes. Both are never off at once."""
    def rebooted():
        boots = c.boots()
        off = [name for name, boot in boots.items() if boot is None]
        expect(len(off) < 2, "both nodes are off")
        return not off and all(boots[name] != before[name] for name in names)
    c.wait(rebooted, 120, f"a new boot of {names}", 0.2)


def _start(c, node, words):
    return c.nodes[node].popen(["duet", "node", "reboot", *words.split()], stdout=subprocess.PIPE,
                               stderr=subprocess.STDOUT, text=True)


def _rounds(c, count):
    _ready(c)
    fencings = c.fencings()
    for _ in range(count):  # the services change sides, so server1 is rebooted last and first in turn
        before, idle = c.boots(), c.other(c.where("haproxy"))
        with Watch(c) as watch:
            c.sh("server1", "systemd-run duet node reboot --all")  # in the background, because its node reboots
            _wait_rebooted(c, before, list(c.nodes))
            told = c.duet(idle, "node reboot --status").stdout
            seen = watch.stop()
        seen.check_exclusive()
        expect(told.startswith(idle) and told.count("rebooted; Health OK") == 2, told)
        expect(c.fencings() == fencings and c.where("haproxy") == idle, "a node was fenced, or the group moved twice")
        figure("node reboot --all: outage", seen.gap(), 0.5)


def test_both_nodes(c):
    """The job outlasts the node on which it was typed, moves the services once, and has no node fenced."""
    _rounds(c, 2)


def test_twenty_rounds(c):
    """The same, twenty times."""
    _rounds(c, 20)


test_twenty_rounds.long = True


def test_refusals(c):
    """Nothing happens if a node would not rejoin, or with a fault that the other node has had for only a moment."""
    _ready(c)
    before = c.boots(), c.unit_start("server1", "duetd"), c.unit_start("server4", "duetd")
    for node, harm, repair, words in (
            ("server1", "systemctl disable duetd; rm /etc/systemd/system/multi-user.target.wants/duet-execd.service",
             "systemctl enable duetd duet-execd", "duet-execd does not start at boot"),
            ("server4", "systemctl mask haproxy", "systemctl unmask haproxy", "masked")):
        c.sh(node, harm)
        done = c.duet("server1", "node reboot --all", check=False)
        c.sh(node, repair)
        expect(done.returncode == 1 and words in done.stderr, str(done))
    expect("server4, then server1" in c.duet("server4", "node reboot --all --dry-run").stdout, "no preview")
    expect((c.boots(), c.unit_start("server1", "duetd"), c.unit_start("server4", "duetd")) == before, "a node left")


def _stays_out_after_a_power_cut(c, name):
    """The peer's fencing switches the node on again."""
    before = c.boots()
    c.nodes[name].crash()
    _wait_rebooted(c, before, [name])
    c.nodes[name].wait_booted()
    time.sleep(3)  # long enough for duet-execd to start the cluster wrongly
    states = c.sh(name, "systemctl is-active duet-execd corosync duetd", check=False).split()
    expect(states == ["active", "inactive", "inactive"], f"{name} has started the cluster after a power cut: {states}")
    c.duet(name, "cluster start")
    c.wait_settled(60)


def test_a_node_without_a_start_at_boot_rejoins_once(c):
    """It rejoins after the planned reboot. It stays out after a later power cut, also if the reboot had failed."""
    _ready(c)
    c.duet("server4", "cluster disable")
    try:
        c.duet("server1", "node reboot server4", timeout=180)
        _stays_out_after_a_power_cut(c, "server4")
        c.sh("server4", "systemctl mask --runtime reboot.target")
        c.refused("node reboot server4", "server4 is not rebooted, and has left the cluster")
        c.sh("server4", "test -e /var/lib/duet-execd/rejoin && systemctl start duetd")
        c.wait_settled(60)
        _stays_out_after_a_power_cut(c, "server4")
    finally:
        c.sh("server4", "systemctl enable duetd", check=False)


def test_a_start_that_fails_on_the_peer(c):
    """The node is not rebooted, and takes the services back."""
    _ready(c)
    before = c.boots()
    c.duet("server1", "resource create app ocf:labtest:Puppet --group hagroup --wait=20")
    c.sh("server4", "mkdir -p /run/puppet/app; echo 1 >/run/puppet/app/start.exit")
    done = c.duet("server1", "node reboot server1", check=False)
    expect(done.returncode == 1 and "server1 is not rebooted" in done.stderr, str(done))
    c.wait_started("app", "server1")
    c.duet("server1", "resource delete app")
    expect(c.boots() == before, "a node has rebooted")


def test_a_lock_of_logind(c):
    """A lock that blocks shutdowns stops the job before the node leaves. Other locks do not."""
    _ready(c)
    before = c.unit_start("server4", "duetd")
    c.sh("server4", "systemctl unmask systemd-logind; systemctl start systemd-logind")
    try:
        for name, lock in (("idler", "idle --mode=block"), ("slow", "shutdown --mode=delay"),
                           ("upgrade", "shutdown:sleep --mode=block")):
            c.duet("server1", "node reboot server4 --dry-run")
            c.sh("server4", f"systemd-run --unit=lock-{name} systemd-inhibit --who={name} --what={lock} sleep 300")
            c.wait(lambda name=name: name in c.sh("server4", "systemd-inhibit --list"), 10, "the lock")
        done = c.duet("server1", "node reboot server4 --force", check=False)
    finally:
        c.sh("server4", "systemctl stop 'lock-*'; systemctl mask --now systemd-logind", check=False)
    expect(done.returncode == 75 and "upgrade" in done.stderr, str(done))
    expect(c.unit_start("server4", "duetd") == before, "server4 has left")


def test_a_delaying_lock_of_logind(c):
    """The holder of a lock that delays shutdowns is told of the reboot, and can finish its work."""
    _ready(c)
    before = c.boots()
    c.sh("server4", "systemctl unmask systemd-logind; systemctl start systemd-logind; rm -f /root/told")
    preparing = "busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager " \
                "PreparingForShutdown | grep -q true"
    try:
        c.sh("server4", "systemd-run systemd-inhibit --who=slow --what=shutdown --mode=delay "
                        f"sh -c 'until {preparing}; do sleep 0.1; done; touch /root/told'")
        c.wait(lambda: "slow" in c.sh("server4", "systemd-inhibit --list"), 10, "the lock")
        c.duet("server1", "node reboot server4", timeout=180)
        _wait_rebooted(c, before, ["server4"])
        c.sh("server4", "test -e /root/told")
    finally:
        c.sh("server4", "systemctl mask --now systemd-logind", check=False)


def test_a_pinned_service_and_a_reload(c):
    """With --force a service that has no other node stops meanwhile. A reload of duetd does not end the job."""
    _ready(c)
    before = c.boots()
    c.duet("server1", "resource create app ocf:heartbeat:Dummy")
    c.duet("server1", "constraint location app avoids server1")
    c.wait_started("app", "server4")
    for nodes, code in (("server4", 107), ("--all", 107), ("server1", 0)):
        tried = c.duet("server1", f"node reboot {nodes} --dry-run", check=False)
        expect(tried.returncode == code and (code == 0 or "--force" in tried.stderr), f"{nodes}: {tried}")
    with _start(c, "server1", "server4 --force") as command:
        c.wait(lambda: not c.is_online("server4"), 60, "server4 leaves")
        c.sh("server1", "systemctl reload duetd")
        told = command.communicate(timeout=180)[0]
    expect(command.returncode == 0 and "app: stopped until server4 is back" in told, told)
    expect(c.boots()["server4"] != before["server4"] and c.where("app") == "server4", told)
    c.duet("server1", "resource delete app")


def test_the_returned_node_is_checked_again(c):
    """The first node comes back with another listed file, or unable to fence: the second one is not touched."""
    for path, words in (("/etc/haproxy/haproxy.cfg", "haproxy.cfg differs"), ("/etc/cluster/fence_xvm.key", "vmfence")):
        _ready(c)
        served = c.unit_start("server1", "duetd")
        c.server4.write("/etc/systemd/system/spoil.service",
                        "[Unit]\nBefore=corosync.service duet-execd.service\n[Service]\nType=oneshot\n"
                        f"ExecStart=/bin/sed -i.good 1i#new {path}\n[Install]\nWantedBy=multi-user.target\n")
        c.sh("server4", "systemctl enable spoil")
        done = c.duet("server1", "node reboot --all --expires-after=60s", check=False, timeout=120)
        c.sh("server4", f"systemctl disable spoil; mv {path}.good {path}")
        expect(done.returncode != 0 and words in done.stderr, str(done))
        expect(c.unit_start("server1", "duetd") == served, "server1 has left")
    c.sh("server4", "systemctl reload duetd")  # so that the device is checked now


def test_a_node_that_does_not_come_back(c):
    """The job expires, and the other node is not touched, not even when the first one returns later."""
    _ready(c)
    before, served = c.boots(), c.unit_start("server1")
    # The key goes during the reboot, because a node that lacks it beforehand is not rebooted.
    drop_in = "/etc/systemd/system/corosync.service.d/lose-key.conf"
    c.sh("server4", f"mkdir -p $(dirname {drop_in})")
    c.server4.write(drop_in, "[Service]\nExecStartPre=-/bin/mv -n /etc/corosync/authkey /root/authkey\n")
    with _start(c, "server1", "--all --expires-after=20s") as command:
        _wait_rebooted(c, before, ["server4"])
        second = c.duet("server1", "node reboot server1", check=False)
        expect("is in progress" in second.stderr, str(second))
        told = command.communicate(timeout=60)[0]
    expect(command.returncode == 124 and "server4 is not back" in told and "server1 is left as it is" in told, told)
    c.server4.wait_booted()
    c.sh("server4", f"rm {drop_in}; systemctl daemon-reload; mv /root/authkey /etc/corosync; duet cluster start")
    c.wait_settled(60)
    time.sleep(4)  # long enough for the job to go on wrongly
    expect(c.duet("server4", "node reboot --status", check=False).returncode == 124, "the job has gone on")
    expect((c.boots()["server1"], c.unit_start("server1")) == (before["server1"], served), "server1 was touched")
