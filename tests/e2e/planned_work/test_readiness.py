# SPDX-License-Identifier: Apache-2.0
"""Drift on the idle node shows in the health and guards planned steps, and nothing stays down that could run."""

import re

from harness.own_words import READER
from harness.runner import expect

CONFIG = "/etc/haproxy/haproxy.cfg"
LIST = "/etc/duet/readiness.conf"
BREAK, MEND = f"echo '  blance roundrobin' >>{CONFIG}", f"sed -i /blance/d {CONFIG}"
SQUATTER = ("systemd-run -u squatter python3 -c \"import socket, time; held = socket.create_server(('', 80)); "
            "time.sleep(99)\"; until ss -Hltn | grep -q ':80 '; do sleep 0.1; done")
DROP_IN = "/run/systemd/system/haproxy.service.d/drift.conf"
UNIT_LINE = f"printf '[Unit]\\n%s\\n' '{{}}' >{DROP_IN}; systemctl daemon-reload"
DRIFTS = [  # (the change on server4, the expected health text, the repair)
    (BREAK, "unknown keyword 'blance'", MEND),
    ("systemctl mask haproxy", "haproxy.service is masked", "systemctl unmask haproxy"),
    *((UNIT_LINE.format(line), words, UNIT_LINE.format("ConditionPathExists=/etc/hosts")) for line, words in (
        ("Requires=hwclock.service", "it requires hwclock.service, which is masked"),
        ("[Service]\nUser=gone", "its user gone does not exist"),
        ("[Service]\nWorkingDirectory=/srv/gone", "its WorkingDirectory /srv/gone does not exist"),
        ("ConditionFileNotEmpty=/etc/licence", "ConditionFileNotEmpty=/etc/licence is not met"),
        ("AssertPathExists=!/etc/hosts", "AssertPathExists=!/etc/hosts is not met"))),
    (SQUATTER, "its TCP port 80 is taken", "systemctl stop squatter"),
]
DOUBTS = [  # the same, for drifts that prevent no start
    (f"chmod 666 {LIST}", "must belong to root", f"chmod 644 {LIST}"),
    ("echo 'tmpfs /srv/data tmpfs defaults 0 0' >>/etc/fstab", "/etc/fstab mounts /srv/data",
     "sed -i /srv.data/s/defaults/noauto/ /etc/fstab"),
]


def _renewed_health(c):
    c.duet("server1", "node standby server1 --dry-run")
    return c.duet("server1", "status --check", check=False).stdout


def test_each_drift_is_found(c):
    """A standby detects each drift immediately, and is refused until the repair; for a doubt only with --safe."""
    c.ready("server1")
    c.duet("server1", "resource create data ocf:heartbeat:Filesystem device=tmpfs directory=/srv/data fstype=tmpfs "
                      "--group hagroup --wait=20")
    served = c.unit_start("server1")
    for drift in DRIFTS + DOUBTS:
        harm, words, cure = drift
        c.sh("server4", harm)
        try:
            c.guarded("node standby server1 --safe --no-strict", words)
            if drift in DOUBTS:
                expect(words in c.duet("server1", "node standby server1 --dry-run").stderr, f"no warning: {harm}")
            else:
                c.guarded("node standby server1", words)
            expect(words in c.text_status("server4"), c.text_status("server4"))
            shown = c.sh("server1", f"{READER} duet status", check=False)
            public = r"haproxy\.cfg:\d+" if harm == BREAK else re.escape(words)
            expect(re.search(public, shown) and "blance" not in shown, f"a reader gets:\n{shown}")
        finally:
            c.sh("server4", cure)
        expect("OK" in _renewed_health(c), c.text_status("server1"))
    c.sh("server4", "sed -i /srv.data/d /etc/fstab")
    expect(c.unit_start("server1") == served, "haproxy was stopped")


def test_drift_is_found_unasked_and_holds_back_no_failover(c):
    """A test of the administrator begins to fail, and then hangs; the service moves all the same."""
    c.ready("server1")
    for name in c.nodes:
        c.sh(name, f"echo \"test own /bin/sh /run/own\" >>{LIST}; echo true >/run/own")
    try:
        c.duet("server1", "resource meta haproxy ready-test=own")
        expect("OK" in _renewed_health(c), c.text_status("server1"))
        c.sh("server4", "echo 'echo no licence; exit 1' >/run/own")
        c.wait(lambda: "the test own fails: no licence" in c.text_status("server1"), 45, "the health warns", 1)
        c.sh("server4", "echo 'sleep 600' >/run/own")
        moved = c.duet("server1", "resource move hagroup server4 --wait=30")
        expect("not ready for haproxy" in moved.stderr, moved.stderr)
        c.wait_served("server4")
    finally:
        c.duet("server1", "resource meta haproxy ready-test=")
        for name in c.nodes:
            c.sh(name, f"sed -i '/^test own/d' {LIST}")


def test_wait_tells_of_a_start_that_fails_unforeseen(c):
    """--wait fails after an unexpected start failure, and says that the standby stays in force."""
    c.ready("server1")
    c.sh("server4", UNIT_LINE.format("[Service]\nExecStartPre=/bin/false"))
    try:
        done = c.duet("server1", "node standby server1 --wait=30", check=False)
        expect(done.returncode == 1 and "haproxy is down" in done.stderr and "stays in force" in done.stderr, str(done))
    finally:
        c.sh("server4", f"rm {DROP_IN}; systemctl daemon-reload")


def test_doctor_compares_the_configuration(c):
    """doctor compares a service's configuration between the nodes, even if its resource lists no file."""
    c.ready("server1")
    c.pair()
    c.duet("server1", "resource meta haproxy ready-files=")
    c.sh("server4", f"echo '# only here' >>{CONFIG}")
    try:
        said = c.duet("server1", "doctor", check=False).stdout
        expect("the configuration of haproxy differs between the nodes" in said, said)
    finally:
        c.sh("server4", f"sed -i '/^# only here/d' {CONFIG}")
        c.duet("server1", "resource meta haproxy ready-files=haproxy.cfg")


def test_files_that_corosync_rejects(c):
    """Doctor names the fault, the health warns, no node is rebooted, and corosync's log has no word of the test."""
    c.ready("server1")
    c.pair()
    conf, logs = "/etc/corosync/corosync.conf", "cat /var/log/corosync/corosync.log; journalctl -b -t corosync"
    c.sh("server4", f"cp {conf} /root/good.conf")
    exits = c.sh("server4", logs).count("exiting")
    try:
        for edit, words in (("s/token: .*/& # slow/", "totem.token"), ("s/nodeid: 2/nodeid: 1/", "appears twice")):
            c.sh("server4", f"sed '{edit}' /root/good.conf >{conf}")
            done = c.duet("server1", "doctor corosync", check=False)
            expect(done.returncode and "corosync would not start" in done.stdout and words in done.stdout, str(done))
            expect("corosync would not start" in _renewed_health(c), c.text_status("server1"))
            done = c.duet("server1", "node reboot server4 --yes", check=False)
            expect(done.returncode and "corosync would not start" in done.stderr, str(done))
    finally:
        c.sh("server4", f"cp /root/good.conf {conf}")
    c.wait(lambda: "OK" in _renewed_health(c), 15, "the health is OK again", 0.5)
    expect(c.sh("server4", logs).count("exiting") == exits, c.sh("server4", logs))


def test_restart_outlives_its_command(c):
    """A restart completes although its command is killed during the stop."""
    c.ready("server1")
    drop_in = "/run/systemd/system/haproxy.service.d/slow.conf"
    c.server1.write(drop_in, "[Service]\nExecStop=/bin/sleep 4\n")
    try:
        before = c.unit_start("server1")
        c.sh("server1", "systemctl daemon-reload; timeout -s KILL 2 duet resource restart haproxy; true")
        c.wait(lambda: c.unit_start("server1") != before, 20, "haproxy starts again", 0.3)
        c.wait_served("server1")
        c.wait_settled()
    finally:
        c.sh("server1", f"rm {drop_in}; systemctl daemon-reload")
