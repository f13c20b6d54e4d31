# SPDX-License-Identifier: Apache-2.0
"""Orders about the machine itself, as duet-admind gives them to duet-execd: files, units, passwords."""

import base64
import hashlib
import re
import subprocess
import threading
import time

from harness.machine import Machine, Refused
from harness.runner import expect, figure

CONF = "/etc/corosync/corosync.conf"
KEY = "/etc/corosync/authkey"
PASSWORD = "Kanarienvogel-42"


def _change(number):
    return f"{number:032x}"


def _with_token(conf, milliseconds):
    return re.sub(r"\btoken: \d+", f"token: {milliseconds}", conf)


def _refusal(call, *args, **kwargs):
    """The Refused that a call must raise."""
    try:
        call(*args, **kwargs)
    except Refused as refused:
        return refused
    raise AssertionError(f"{call.__name__}{args} was carried out")


def _active(c, node):
    return c.sh(node, "systemctl is-active corosync duetd", check=False).split()


def test_new_files_for_a_running_cluster(c):
    """A new corosync.conf takes effect with the switch and not before; the cluster stops and starts with it."""
    old = c.sh("server4", f"cat {CONF}") + "\n"
    new = _with_token(old, 3100)
    with Machine(c.nodes["server4"]) as machine:
        content, digest = machine.read("corosync_conf")
        expect(content.decode() == old, f"not the file: {content[:200]}")
        expect(digest == hashlib.sha256(content).hexdigest(), digest)
        machine.stage(_change(1), corosync_conf=new)
        expect(c.sh("server4", f"cat {CONF}") + "\n" == old, "a staged file is in force")
        machine.switch(_change(1))
        expect(c.sh("server4", f"cat {CONF}; stat -c '%a %U %G' {CONF}") == f"{new}644 root root", "not in force")
        machine.control("stop")
        expect(_active(c, "server4") == ["inactive"] * 2, f"after the stop: {_active(c, 'server4')}")
        machine.control("start")
    c.wait_online(30)
    expect("3100" in c.sh("server4", "corosync-cmapctl -g totem.token"), "corosync has not read the new file")


def test_a_start_that_fails_says_why(c):
    """With a configuration that corosync cannot use, the reply to `start` has corosync's own reason."""
    old = c.sh("server4", f"cat {CONF}") + "\n"
    with Machine(c.nodes["server4"]) as machine:
        machine.control("stop")
        machine.stage(_change(2), corosync_conf=_with_token(old, 10))
        machine.switch(_change(2))
        refused = _refusal(machine.control, "start")
        print(f"      {refused}")
        expect("corosync.service failed to start" in str(refused) and "token" in refused.why, str(refused))
        machine.stage(_change(3), corosync_conf=old)
        machine.switch(_change(3))
        machine.control("start")
    c.wait_online(30)


def test_full_disk(c):
    """No room where the files are: nothing is staged and nothing changes; what was staged before needs no room."""
    old = c.sh("server4", f"cat {CONF}") + "\n"
    fill = "dd if=/dev/zero of={0}/filler bs=4k count=100 2>/dev/null; true"  # more than there is room for
    small = ("cp -a {0} /run/copy && mount -t tmpfs -o size=256k,mode=755 tmpfs {0} &&"
             "cp -a /run/copy/. {0}/ && rm -r /run/copy")
    with Machine(c.nodes["server4"]) as machine:
        for folder in ("/etc/corosync", "/var/lib/duet-execd"):
            c.sh("server4", small.format(folder))
            c.sh("server4", fill.format(folder))
            refused = _refusal(machine.stage, _change(4), corosync_conf=old + 100 * ("# " + "x" * 90 + "\n"),
                               corosync_key=b"k" * 199 + b"l")
            expect("No space left" in str(refused) and "free space" in refused.fix, str(refused))
            expect(c.sh("server4", f"cat {CONF}") + "\n" == old, "the file in force has changed")
            left = c.sh("server4", "ls /etc/corosync/*.duet-staged* 2>/dev/null", check=False)
            expect(not left, f"left behind: {left}")
            c.sh("server4", f"rm {folder}/filler")
            machine.stage(_change(5), corosync_conf=old + f"# {folder}\n")
            c.sh("server4", fill.format(folder))
            machine.switch(_change(5))
            expect(f"# {folder}" in c.sh("server4", f"cat {CONF}"), "a switch needs room")
            c.sh("server4", f"rm {folder}/filler")
            machine.stage(_change(6), corosync_conf=old)
            machine.switch(_change(6))


def _install_both(machine, conf, number):
    """Installs conf with a comment and another key; the digest of both files afterwards. None: duet-execd has gone."""
    key = hashlib.sha512(_change(number).encode()).digest() * 4
    text = f"{conf}# {number}\n"
    try:
        machine.stage(_change(number), corosync_conf=text, corosync_key=key)
        machine.switch(_change(number))
    except ConnectionError:
        pass
    return hashlib.sha256(text.encode() + key).hexdigest()


def test_killed_at_any_moment(c):
    """duet-execd killed while it installs two files: afterwards both are the old ones, or both the new ones."""
    node = c.nodes["server4"]
    conf = c.sh("server4", f"cat {CONF}") + "\n"
    key = base64.b64decode(c.sh("server4", f"base64 {KEY}"))
    digest = f"cat {CONF} {KEY} | sha256sum | cut -c1-64"
    pid = "systemctl show -p MainPID --value duet-execd"
    with Machine(node) as machine:
        began = time.monotonic()
        before = _install_both(machine, conf, 100)
        took = time.monotonic() - began
    expect(c.sh("server4", digest) == before, "not installed")
    counts = {"old": 0, "new": 0}
    for turn in range(25):
        c.sh("server4", "systemctl reset-failed duet-execd")
        victim = c.sh("server4", pid)
        killer = node.popen(["sh", "-c", f"read now; kill -9 {victim}"], stdin=subprocess.PIPE)
        with Machine(node) as machine:
            threading.Timer(1.2 * took * turn / 24, killer.communicate, [b"now\n"]).start()
            after = _install_both(machine, conf, 101 + turn)
        killer.wait()
        again = f"p=$({pid}); [ $p != {victim} ] && [ $p != 0 ] && systemctl is-active duet-execd"
        c.wait(lambda again=again: c.sh("server4", again, check=False) == "active", 10, "duet-execd is back")
        now = c.sh("server4", digest)
        files = c.sh("server4", "ls -la /etc/corosync /var/lib/duet-execd")
        expect(now in (before, after), f"turn {turn}: a mixture: {files}")
        counts["new" if now == after else "old"] += 1
        before = now
    with Machine(node) as machine:  # the key that the other node has, too
        machine.stage(_change(99), corosync_conf=conf, corosync_key=key)
        machine.switch(_change(99))
    print(f"      25 kills within {took * 1000:.0f} ms: {counts}")


test_killed_at_any_moment.fresh = True


def test_power_cut_while_switching(c):
    """The power fails between two files: the rest is switched at the next boot, before corosync reads them."""
    node = c.nodes["server4"]
    with Machine(node) as machine:
        new = _with_token(c.sh("server4", f"cat {CONF}") + "\n", 3200)
        machine.stage(_change(7), corosync_conf=new)
    c.sh("server4", "cd /var/lib/duet-execd && mv staged switching && sync")
    node.crash()
    node.start()
    node.wait_booted()
    c.wait_online(60)
    expect("3200" in c.sh("server4", "corosync-cmapctl -g totem.token"), "corosync was started with the old file")
    expect(c.sh("server4", "ls -I replaced /var/lib/duet-execd") == "switched", "the change is not at its end")


def _account(c, name, *options, group="haclient"):
    c.sh("server1", f"useradd -M -s /usr/sbin/nologin -G {group} {name}; echo {name}:{PASSWORD} | chpasswd")
    for option in options:
        c.sh("server1", f"{option} {name}")


def test_passwords(c):
    """A password counts only if PAM says so about password and account, and its user is an administrator (V17)."""
    _account(c, "good")
    _account(c, "expired", "usermod -e 1")
    _account(c, "mustchange", "chage -d 0")
    _account(c, "locked", "usermod -L")
    _account(c, "stranger", group="daemon")
    with Machine(c.nodes["server1"]) as machine:
        machine.check_password("good", PASSWORD)
        for user, password in (("good", "wrong"), ("nobody", "x"), ("expired", PASSWORD), ("mustchange", PASSWORD),
                               ("locked", PASSWORD), ("stranger", PASSWORD), ("root", PASSWORD)):
            refused = _refusal(machine.check_password, user, password)
            print(f"      {user}: {refused}")
        for rules in ("auth required pam_not_there.so\naccount required pam_permit.so\n",
                      "auth required pam_permit.so\naccount required pam_not_there.so\n",
                      "auth required pam_permit.so\naccount required pam_deny.so\n"):
            c.nodes["server1"].write("/etc/pam.d/duet", rules)
            print(f"      {rules.splitlines()}: {_refusal(machine.check_password, 'good', PASSWORD)}")
        hangs = "auth required pam_exec.so /bin/sleep 60\naccount required pam_permit.so\n"
        c.nodes["server1"].write("/etc/pam.d/duet", hangs)
        began = time.monotonic()
        refused = _refusal(machine.check_password, "good", PASSWORD)
        took = time.monotonic() - began
        expect(took > 9 and "in time" in str(refused), str(refused))
        figure("refusal of a password whose check hangs", took, 15)
        c.sh("server1", "rm /etc/pam.d/duet")
        machine.check_password("good", PASSWORD)
    journal = c.sh("server1", "journalctl -q --no-pager -u duet-execd")
    expect("password of good" in journal and PASSWORD not in journal, "a password is in the log, or nothing at all")


def test_killed_cluster(c):
    """`kill` ends corosync and duetd at once, and systemd does not start them again."""
    with Machine(c.nodes["server4"]) as machine:
        began = time.monotonic()
        machine.control("kill")
        took = time.monotonic() - began
        time.sleep(1)  # systemd would have started them again by then
        expect("active" not in _active(c, "server4"), f"running again: {_active(c, 'server4')}")
        figure("kill of the cluster on one node", took, 5)
        machine.control("start")
    c.wait_online(40)


def test_destroyed(c):
    """After `destroy` the machine is in no cluster, now and after a boot; one copy is kept for root only."""
    conf = c.sh("server4", f"cat {CONF}")
    with Machine(c.nodes["server4"]) as machine:
        machine.control("enable")
        enabled = "systemctl is-enabled corosync duetd"
        expect(c.sh("server4", enabled, check=False).split() == ["enabled"] * 2, c.sh("server4", enabled, check=False))
        machine.control("destroy")
        expect(machine.read("corosync_conf") is None and machine.read("corosync_key") is None, "files are there")
        expect("active" not in _active(c, "server4"), f"still running: {_active(c, 'server4')}")
        expect(c.sh("server4", enabled, check=False).split() == ["disabled"] * 2, c.sh("server4", enabled, check=False))
        expect(c.sh("server4", "ls -A /var/lib/duet") == "", "duetd's state is there")
        expect(c.sh("server4", f"cat {CONF}.duet-previous") == conf, "no copy of corosync.conf")
        kept = c.sh("server4", "stat -c '%a %U' /var/lib/duet-execd; ls /var/lib/duet-execd/duet-previous")
        expect(kept.startswith("700 root") and len(kept.splitlines()) > 1, f"no copy of the state: {kept}")
        machine.control("destroy")  # again: there is nothing to do


test_destroyed.fresh = True
