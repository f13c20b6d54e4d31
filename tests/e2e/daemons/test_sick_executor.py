# SPDX-License-Identifier: Apache-2.0
"""Full file systems, a hung bus or systemd and a broken supervisor fail no healthy service; a node that returns gets
its secrets, and the last node its corosync."""

import contextlib
import os
import signal
import time

from harness.runner import expect

FENCE_KEY = "/etc/cluster/fence_xvm.key"
SUPERVISOR = "/usr/libexec/duet/duet-run"
FILLERS = ("mount -o remount,size=$(($(df --output=used /run | tail -1) + 64))k /run;"
           "head -c 64M /dev/zero >/run/ballast",
           "mount -o remount,nr_inodes=$(($(df --output=iused /run | tail -1) + 8)) /run;"
           "seq -f /run/ballast%g 200 | xargs touch")
LOGIN = """#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="Login"><parameters><parameter name="password"><content type="string"/>
  </parameter></parameters><actions><action name="monitor" timeout="20" interval="10"/></actions></resource-agent>' ;;
start) echo "$OCF_RESKEY_password" >/run/login ;;
stop) rm -f /run/login ;;
monitor) [ -e /run/login ] || exit 7 ;;
esac
"""


@contextlib.contextmanager
def _fault(c, node, cause, repair):
    c.sh(node, cause)
    try:
        yield
    finally:
        c.sh(node, repair, check=False)


def _full_run(c, node, filler):
    return _fault(c, node, f"{filler}; ! echo x >/run/ballast-more && echo x >/run/resource-agents/room",
                  "rm /run/ballast*; mount -o remount,size=20%,nr_inodes=800k /run")


def _pid(c, unit):
    return c.sh("server1", f"systemctl show -P MainPID {unit}")


def _kill_and_await(c, unit, timeout=15):
    was = _pid(c, unit)
    expect(was != "0", f"{unit} does not run")
    c.sh("server1", f"kill -9 {was}")
    c.wait(lambda: _pid(c, unit) not in (was, "0") and c.sh("server1", f"systemctl is-active {unit}", check=False)
           == "active", timeout, f"{unit} runs again", 0.3)


def _install_unit(c):
    for node in c.nodes.values():
        node.write("/etc/systemd/system/idle.service", "[Service]\nExecStart=/bin/sleep infinity\nRestart=always\n")


def _create_unit(c):
    c.duet("server1", "resource create idle systemd:idle op monitor interval=1s timeout=7s --group hagroup --wait=20")


def _await_text(c, text):
    c.wait(lambda: all(text in c.text_status(node) for node in c.nodes), 20, f"both nodes say '{text}'", 0.5)


def test_full_run(c):
    """Without blocks, then without inodes in /run: daemons restart and probe, the node fences and starts a new unit."""
    for filler in FILLERS:
        c.ready("server1")
        _install_unit(c)
        served = c.unit_start("server1")
        with _full_run(c, "server1", filler):
            for unit in ("duet-execd", "duetd"):
                _kill_and_await(c, unit)
                c.wait_online()
            c.duet("server1", "stonith fence server4 --off --yes")
            _create_unit(c)
            c.duet("server1", "resource restart idle")
            expect(c.unit_start("server1") == served and not c.failed_actions(), c.text_status("server1"))
        c.wait(lambda: c.sh("server1", "systemctl show -P Restart idle") == "no", 20, "the drop-in follows", 0.5)
        c.server4.start()
        c.wait_online(60)


def test_no_temporary_space(c):
    """The daemons restart while /tmp has no inodes and /var/tmp is read-only."""
    c.ready("server1")
    served = c.unit_start("server1")
    with _fault(c, "server1", "mount -t tmpfs -o nr_inodes=1 none /tmp && mount -t tmpfs -o ro none /var/tmp",
                "umount -l /tmp /var/tmp; systemctl stop duet-webd duet-alertd"):
        c.sh("server1", "systemctl reset-failed duetd")
        for unit in ("duet-execd", "duetd"):
            _kill_and_await(c, unit)
            c.wait_online()
        c.sh("server1", "systemctl restart duet-admind duet-alertd duet-webd")
    expect(c.unit_start("server1") == served, "haproxy was restarted")


def test_records_move_into_their_own_space(c):
    """Records that an earlier version kept directly in /run are still there afterwards."""
    c.ready("server1")
    digests = "cd /run/duet/services && sha256sum *"
    before = c.sh("server1", digests)
    c.sh("server1", "cd /run/duet && cp -a services /run/kept && umount services && mv /run/kept/* services &&"
                    "rm -r /run/kept && systemctl restart duet-execd && mountpoint services")
    expect(c.sh("server1", digests) == before, "the records differ")


def test_own_space_outlasts_the_executor(c):
    """At shutdown systemd unmounts nothing that a stop may still need."""
    c.ready("server1")
    for folder in ("/run/duet/ops", "/run/duet/services", "/run/resource-agents"):
        later = c.sh("server1", f"mountpoint -q {folder} && systemctl show -P Before {folder}")
        expect("duet-execd.service" in later.split(), f"{folder} is ordered only before {later}")


def test_hung_bus(c):
    """With dbus-daemon stopped, a dead haproxy is restarted, also after systemd has executed itself anew."""
    c.ready("server1")
    c.sh("server1", "systemctl start dbus; systemctl daemon-reexec")
    c.wait(lambda: c.sh("server1", "busctl status org.freedesktop.systemd1", check=False), 5, "systemd is on the bus")
    with _fault(c, "server1", "systemctl kill -s STOP dbus", "systemctl kill -s CONT dbus"):
        _kill_and_await(c, "haproxy")
        c.duet("server1", "resource move hagroup server4 --wait=15")


def test_hung_systemd(c):
    """Both nodes name a hung systemd. Monitors time out meanwhile, and nothing fails."""
    c.ready("server1")
    _install_unit(c)
    _create_unit(c)
    before = c.boots(), _pid(c, "idle"), _pid(c, "duetd")
    init = c.server1.init()
    os.kill(init, signal.SIGSTOP)
    try:
        time.sleep(4)  # until each daemon has queued a watchdog ping; otherwise systemd may restart it on resuming
        c.sh("server1", "NOTIFY_SOCKET=/run/systemd/notify timeout 4 sh -c "
                        "'while systemd-notify --no-block X=1; do :; done'; true")
        _await_text(c, "server1 cannot reach systemd")
        time.sleep(5)  # monitors time out meanwhile
        c.duet("server1", "node attribute server1 rack=1", timeout=8)
    finally:
        os.kill(init, signal.SIGCONT)
    c.duet("server1", "node attribute server1 rack=")
    c.wait_settled()
    expect((c.boots(), _pid(c, "idle"), _pid(c, "duetd")) == before, "something was restarted")


def test_broken_supervisor(c):
    """Without a working duet-run, resources keep running, and none moves to the node until it is repaired."""
    c.ready("server1")
    c.duet("server1", "resource create often ocf:labtest:Puppet op monitor interval=1s timeout=3s --group hagroup"
                      " --wait=20")
    c.duet("server1", "resource create extra ocf:labtest:Puppet --wait=20")
    c.duet("server1", "constraint location extra prefers server1=1000 --wait=20")
    before = c.boots(), c.unit_start("server1")
    remove, restore = f"mv {SUPERVISOR} /root/duet-run", f"mv /root/duet-run {SUPERVISOR}"
    with _fault(c, "server1", remove, restore):
        _await_text(c, "duet-run: No such file")
        time.sleep(4)  # monitors cannot run meanwhile
    c.wait_settled()
    with _fault(c, "server4", f"{remove}; cp /bin/false {SUPERVISOR}", restore):
        _await_text(c, "server4 cannot monitor, start or stop resources: duet-run ended before")
        c.duet("server1", "constraint location extra prefers server4=5000")
        time.sleep(1)  # long enough for a wrong move
        expect(c.where("extra") == "server1", c.text_status("server1"))
    c.wait_started("extra", "server4")
    expect(not c.failed_actions(), c.text_status("server1"))
    expect((c.boots(), c.unit_start("server1")) == before, "something was restarted")


def test_last_node_and_returning_peer(c):
    """The last node starts a killed corosync again. Its peer returns and gets a new secret and the lost fence key."""
    c.ready("server1")
    c.pair()
    for node in c.nodes.values():
        node.write("/usr/lib/ocf/resource.d/labtest/Login", LOGIN, 0o755)
    served = c.unit_start("server1")
    c.sh("server4", f"rm {FENCE_KEY}")
    c.duet("server1", "stonith fence server4 --off --yes")
    c.sh("server1", "echo second | duet resource create login ocf:labtest:Login password=-")
    c.duet("server1", "constraint location login prefers server4")
    _kill_and_await(c, "corosync", 30)
    c.server4.start()
    c.wait_started("login", "server4", 60, "server1")
    expect(c.sh("server4", "cat /run/login") == "second", "the agent got another password")
    digest = f"sha256sum {FENCE_KEY}"
    c.wait(lambda: c.sh("server4", digest, check=False) == c.sh("server1", digest), 10, "server4 has the fence key")
    expect(c.unit_start("server1") == served, "haproxy was restarted")


def test_replaced_node(c):
    """A machine outside the cluster gets no secrets. `node add` brings them and the fence key, and enables the node."""
    c.ready("server1")
    c.pair()
    c.duet("server1", "cluster enable --all")
    c.sh("server1", f"umask 077; echo secret:{'a' * 32} word >>/etc/cluster/duet-secrets")
    c.duet("server1", "cluster node remove server4 --yes")
    c.sh("server4", f"head -c 4096 /dev/urandom >{FENCE_KEY}")
    code = c.duet("server4", "token").stdout.strip()
    c.duet("server1", f"cluster auth server4 --token={code}")
    c.sh("server4", "sleep 2; test ! -e /etc/cluster/duet-secrets")  # long enough for a wrong copy
    c.duet("server1", "cluster node add server4 --start --wait=30")
    facts = f"sha256sum {FENCE_KEY} /etc/cluster/duet-secrets; systemctl is-enabled corosync duetd"
    expect(c.sh("server4", facts) == c.sh("server1", facts), "the nodes differ")
