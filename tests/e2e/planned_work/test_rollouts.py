# SPDX-License-Identifier: Apache-2.0
"""`duet rollout` of haproxy.cfg under load. The files are compared from outside.
With bad files, interruptions and a power cut."""

import itertools
import subprocess

from harness.runner import expect
from harness.watch import Watch

CONFIG = "/etc/haproxy/haproxy.cfg"
COMMAND = ["rollout", "haproxy.cfg", "/root/draft"]
VERSIONS = itertools.count(1)
# What is wrong with a draft, and the words of the error.
BAD = {"invalid": (lambda text: text + "\n    blance roundrobin\n", "unknown keyword 'blance'"),
       "no answer": (lambda text: text.replace("monitor-uri /alive", "tcp-request connection reject"), "check of"),
       "foreign address": (lambda text: text + "\nlisten more\n    bind 10.77.0.11:81\n", "server4: haproxy cannot"),
       "port taken": (lambda text: text + "\nlisten more\n    bind :81,*:2224\n", "2224: the port is taken")}


def _files(c):
    return {c.sh(node, f"cat {CONFIG}") for node in c.nodes}


def _draft(c, node, spoil=str):
    """Writes a new version, which names itself in each response. Returns its text."""
    lines = [line for line in c.sh(node, f"cat {CONFIG}").splitlines() if "X-Version" not in line]
    lines.insert(lines.index("frontend main") + 1, f"    http-response set-header X-Version v{next(VERSIONS)}v")
    c.nodes[node].write("/root/draft", spoil("\n".join(lines)) + "\n")
    return "\n".join(lines)


def _expect_in_force(c, texts):
    """Both nodes have the same one of these texts, with their owner and mode, and haproxy has loaded it."""
    files = _files(c)
    expect(len(files) == 1 and files <= texts, "the nodes differ, or have a wrong file")
    modes = {c.sh(node, f"stat -c '%a %G' {CONFIG}") for node in c.nodes}
    expect(modes == {"640 haproxy"}, str(modes))
    version = files.pop().split("X-Version ")[1].split()[0]
    c.wait(lambda: version in c.lab.host(["curl", "-si", "--noproxy", "*", "http://10.77.0.100/"], check=False).stdout,
           5, f"{version} is served")


def _plain(c, node, kind):
    old = _files(c)
    spoil, words = BAD.get(kind, (str, ""))
    new = _draft(c, node, spoil)
    with Watch(c) as watch:
        done = c.duet(node, COMMAND, check=False)
        seen = watch.stop()
    expect((done.returncode != 0) == (kind in BAD) and words in done.stderr, f"{kind}: {done}")
    _expect_in_force(c, old if kind in BAD else {new})
    expect(not seen.lost() and not c.failed_actions(), f"{kind}: {seen.lost()}, {c.failed_actions()}")


def _interrupted(c, node, kind):
    """The fault comes while the active node has the new file, and the other node the old one."""
    old, new, active = _files(c), _draft(c, node), c.where("haproxy")
    with c.nodes[node].popen(["duet", *COMMAND], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        c.wait(lambda: c.sh(active, f"cat {CONFIG}") == new, 20, "the file is on trial", 0.1)
        if kind == "power":
            c.nodes[node].crash()
        else:
            c.sh(node, f"kill -9 $(pidof {kind})")
    if kind == "power":
        c.wait_served(c.other(node))
        c.nodes[node].start()
        c.wait_online(60)
    c.wait(lambda: not c.sh(active, "ls /var/lib/duet-execd/rollout-*", check=False), 30, "the roll-out has ended", 0.3)
    c.wait_settled()
    # The command begins again if the idle node has only forgotten the tested content.
    _expect_in_force(c, {new} if kind == "duet" or (kind == "duet-execd" and node != active) else old)


def _roll_out(c, rounds):
    c.ready("server1")
    c.pair()
    for node in c.nodes:
        c.sh(node, f"chgrp haproxy {CONFIG}; chmod 640 {CONFIG}")
    for node, kind in rounds:
        (_plain if kind in ("good", *BAD) else _interrupted)(c, node, kind)


def test_good_and_bad_files(c):
    """A good file is in force on both nodes. A bad one is on neither, and costs no request."""
    _roll_out(c, itertools.product(c.nodes, ("good", *BAD)))


def test_a_reload_that_fails_unseen(c):
    """haproxy keeps answering with its old workers, and could not start with the file. The old file is put back."""
    _roll_out(c, [("server1", "good")])
    old = _files(c)
    _draft(c, "server1", lambda text: text + "\nlisten more\n    bind /missing/socket\n")
    done = c.duet("server1", COMMAND, check=False)
    expect(done.returncode == 1 and "both nodes have their old file" in done.stderr, str(done))
    _expect_in_force(c, old)


def test_interruptions(c):
    """Whatever is killed, on the idle or on the active node, both nodes end with the same file."""
    kinds = ("good", "duet", "duet-admind", "duet-execd", "power")
    _roll_out(c, itertools.product(("server4", "server1"), kinds))


def test_an_unfinished_rollout_is_no_ok(c):
    """While the idle node's duet-admind stays away, the health names the roll-out."""
    _roll_out(c, [("server1", "good")])
    old, new = _files(c), _draft(c, "server1")
    with c.server1.popen(["duet", *COMMAND], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        c.wait(lambda: c.sh("server1", f"cat {CONFIG}") == new, 20, "the file is on trial", 0.1)
        c.sh("server4", "systemctl stop duet-admind")
    c.wait(lambda: "roll-out of haproxy.cfg is unfinished" in c.text_status("server4"), 20, "a warning", 0.3)
    c.sh("server4", "systemctl start duet-admind")
    c.wait_settled()
    _expect_in_force(c, old)


def test_no_ok_after_a_broken_rollout(c):
    """When the command has failed and the files differ, the very next status knows it."""
    _roll_out(c, [("server1", "good")])
    for node, fault in (("server4", "systemctl stop duet-admind"), ("server1", "kill -9 $(pidof duet-admind)")):
        old, new = _files(c), _draft(c, "server1")
        with c.server1.popen(["duet", *COMMAND], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as command:
            c.wait(lambda new=new: c.sh("server1", f"cat {CONFIG}") == new, 20, "the file is on trial", 0.1)
            c.sh(node, fault)
            command.wait(120)
        health = c.duet("server1", "status --check", check=False)
        expect(health.returncode == 1 or len(_files(c)) == 1, f"{fault}: {health.stdout}")
        c.sh(node, "systemctl start duet-admind")
        c.wait(lambda old=old: _files(c) == old, 30, "the old file is back", 0.3)
        c.wait_settled()


def test_a_move_does_not_blame_the_file(c):
    """The service leaves its node during the trial. The roll-out says so, and repeats itself."""
    _roll_out(c, [("server1", "good")])
    new = _draft(c, "server1")
    c.sh("server1", f"(until cmp -s /root/draft {CONFIG}; do sleep 0.02; done; duet resource move hagroup server4) "
                    ">/dev/null 2>&1 &")
    done = c.duet("server1", COMMAND)
    expect("has moved or stopped haproxy" in done.stderr and "does not work" not in done.stderr, str(done))
    c.wait_served("server4")
    _expect_in_force(c, {new})


def test_trial_rejects_new_server_errors(c):
    """A check without check-status accepts a 500, but a file that begins to cause one is put back."""
    _roll_out(c, [("server1", "good")])
    old = _files(c)
    _draft(c, "server1", lambda text: text.replace("monitor-uri /alive", "http-request return status 500"))
    done = c.duet("server1", COMMAND, check=False)
    expect(done.returncode == 1 and "500" in done.stderr, str(done))
    _expect_in_force(c, old)


def test_trial_needs_a_valid_certificate(c):
    """An expired certificate is refused, although the service would load it."""
    _roll_out(c, [])
    for node in c.nodes:
        c.sh(node, "echo old >/etc/haproxy/site.pem; chmod 600 /etc/haproxy/site.pem; "
                   "echo 'file pem /etc/haproxy/site.pem replaceable' >>/etc/duet/readiness.conf")
    c.duet("server1", "resource meta haproxy ready-files=haproxy.cfg,pem")
    for days, status in ((-1, 78), (1, 0)):
        key = subprocess.check_output(["openssl", "ecparam", "-genkey", "-name", "prime256v1", "-noout"], text=True)
        sign = ["openssl", "x509", "-new", "-subj", "/CN=site", "-key", "/dev/stdin", "-days", str(days)]
        c.server1.write("/root/site.pem", key + subprocess.check_output(sign, input=key, text=True))
        done = c.duet("server1", "rollout pem /root/site.pem --force", check=False)  # haproxy does not read it
        expect(done.returncode == status and (c.sh("server4", "cat /etc/haproxy/site.pem") == "old") == bool(status),
               str(done))
    c.duet("server1", "resource meta haproxy ready-files=haproxy.cfg")
