# SPDX-License-Identifier: Apache-2.0
"""Where the secrets of a pair can be seen (V1): they go the whole way, from the pairing to a daemon that crashes."""

import hashlib
import os
import re
import secrets

from harness.canaries import Canaries, ProcessWatch
from harness.cluster import HERE
from harness.runner import expect
from lab import fencehost

# Everything that tells something about the configuration or what happened to it.
QUESTIONS = """status --full|status stonith|config|config show|export cmd|export json|stonith config
stonith status --full|stonith history|stonith key show-digest|stonith describe fence_canary|property config --all
history -n 20|show 2|diff 1 2|why canary|why loud|resource config|cluster config
cluster corosync|cluster cib|pcsd status|verify|simulate|doctor|help"""
# Who may hold what at rest, all of it root's or duet's alone.
HOMES = {"password of a resource": "/etc/cluster/duet-secrets",  # neither store nor the way to corosync
         "fence password": "/etc/cluster/duet-secrets",
         "fence key": "/etc/cluster/fence_xvm.key(.duet-previous)?|/var/lib/duet-execd/.*",
         "corosync key": "/etc/corosync/authkey(.duet-previous)?|/var/lib/duet-execd/.*"}
# Daemons that leave a core file when they crash, if they let themselves be dumped: {unit: where}
DUMPED = {"duetd": "/var/lib/duet", "duet-admind": "/var/lib/duet-admind", "duet-execd": "/var/lib/duet-execd"}
BLACKBOX = "/var/lib/duet/duetd.blackbox"
SEEN = "/run/canary/processes"  # by the fence agent of this test
SOURCES = "/root/canary."  # files of this test, which the commands read


def _hand_over(c, canaries, name, secret, nodes=("server1", "server4")):
    """A new secret, in a file that only root reads; returns its path."""
    path = SOURCES + name.replace(" ", "-")
    for node in nodes:
        c.nodes[node].write(path, secret, 0o600)
    canaries.add(name, secret)
    return path


def _prepare(c):
    """Every daemon tells everything that it can; PAM and the fence agent write down who could see a password."""
    agents = {"fence_canary": "/usr/sbin/fence_canary", "Loud": "/usr/lib/ocf/resource.d/labtest/Loud"}
    for name, node in c.nodes.items():
        for agent, target in agents.items():
            with open(os.path.join(HERE, "agents", agent), "rb") as content:
                node.write(target, content.read(), 0o755)
        node.write("/etc/default/duetd", "DUETD_OPTIONS='--debug --trace /var/log/duet-trace/duetd'\n")
        node.write("/etc/default/duet-admind", "DUET_ADMIND_OPTIONS=--debug\n")
        with open(f"/proc/{node.init()}/root/usr/lib/pam.d/duet", encoding="utf-8") as rules:
            looked = "auth optional pam_exec.so /usr/sbin/fence_canary -o status\n" + rules.read()
        node.write("/etc/pam.d/duet", looked)
        for unit, folder in DUMPED.items():
            node.write(f"/etc/systemd/system/{unit}.service.d/dump.conf",
                       f"[Service]\nLimitCORE=infinity\nWorkingDirectory=-{folder}\n")
        c.sh(name, "systemctl daemon-reload; systemctl restart duet-execd duet-admind")


def _pair(c, canaries):
    """By the one-time code, then by the password of hacluster; each wrong first."""
    password = secrets.token_urlsafe(24)
    path = _hand_over(c, canaries, "password of hacluster", password)
    for node in c.nodes:
        c.sh(node, f"(printf hacluster:; cat {path}) | chpasswd")
    code = c.duet("server4", "token").stdout.strip()
    code_path = _hand_over(c, canaries, "pairing code", code, ["server1"])
    wrong = c.duet("server1", f"cluster auth server4 -u hacluster -p @{code_path} --accept-new", check=False)
    expect(wrong.returncode != 0, "a wrong password was accepted")
    c.duet("server1", f"cluster auth server4 --token=@{code_path}")
    again = c.duet("server1", f"cluster auth server4 --token=@{code_path}").stdout
    expect(again == "server4: Already authorized\n", again)
    c.duet("server1", "host deauth server4")
    expect(c.duet("server1", f"cluster auth server4 --token=@{code_path}", check=False).returncode != 0, "used twice")
    c.duet("server1", f"cluster auth server4 -u hacluster -p @{path} --accept-new")


def _form(c, canaries):
    """A cluster with fresh keys and a fence device with a password, which fails."""
    c.duet("server1", "cluster setup TestCluster server1 server4 --start --wait=30")
    c.wait_online()
    c.duet("server1", "stonith key distribute")
    for name, path in (("corosync key", "/etc/corosync/authkey"), ("fence key", "/etc/cluster/fence_xvm.key")):
        with open(f"/proc/{c.server1.init()}/root{path}", "rb") as key:
            canaries.add(name, key.read())
    password = secrets.token_urlsafe(24)
    path = _hand_over(c, canaries, "fence password", password)
    map_ = "pcmk_host_map=server1:Node1;server4:Node4"
    c.duet("server4", ["stonith", "create", "canary", "fence_canary", f"password=@{path}", map_, "--debug"])
    for node in c.nodes:
        digest = c.sh(node, "cut -c1-64 /run/canary/digest")
        expect(digest == hashlib.sha256(password.encode()).hexdigest(), f"{node}: the agent got another password")
    refused = c.duet("server1", ["stonith", "update", "canary", "password=" + "x" * 20], check=False)
    expect(refused.returncode != 0 and "command line" in refused.stderr, "a password was taken from the command line")
    failed = c.duet("server1", "stonith fence server4 --debug", check=False)
    expect(failed.returncode != 0 and "Unable to connect" in failed.stderr, f"the reason is missing: {failed.stderr}")
    c.duet("server1", ["stonith", "create", "vmfence", "fence_xvm", map_, "--debug"])  # with the key that the host has
    return failed.stdout + failed.stderr


def _fail(c, canaries):
    """A resource that cannot start and says why, with its password in it."""
    path = _hand_over(c, canaries, "password of a resource", secrets.token_urlsafe(24))
    c.duet("server4", ["resource", "create", "loud", "ocf:labtest:Loud", f"passwd=@{path}"])
    c.wait(lambda: "cannot log in with <hidden>" in c.duet("server1", "status").stdout, 15, "the reason in the status")


def _told(c):
    """What the programs say on both nodes: every question in every form, the logs, the blackbox, a backup."""
    with open(fencehost.log_path(c.lab.settings), encoding="utf-8", errors="replace") as log:
        yield "the fence host", log.read()
    yield "duet config backup", c.sh("server1", "duet config backup /root/backup.json && cat /root/backup.json")
    for node in c.nodes:
        lines = [line for line in QUESTIONS.replace("\n", "|").split("|") if line]
        script = "; ".join(f"duet {line} --debug{form}" for line in lines
                           for form in ("", " --output-format=json", " --output-format=cmd"))
        yield f"{node}: duet", c.sh(node, f"({script}) 2>&1", check=False, timeout=120)
        c.sh(node, f"rm -f {BLACKBOX}; systemctl kill -s USR1 duetd")
        c.wait(lambda node=node: c.sh(node, f"ls {BLACKBOX}", check=False), 5, f"{node} writes its blackbox")
        c.status(node)  # duetd answers only when that file is complete
        yield f"{node}: journal", c.sh(node, "journalctl -a -q -o export --no-pager", check=False)


def _crash(c):
    """Every daemon ends by a signal that leaves a core file."""
    for node in c.nodes:
        for unit in DUMPED:
            pid = c.sh(node, f"systemctl show -p MainPID --value {unit}")
            limits = c.sh(node, f"cat /proc/{pid}/limits; kill -ABRT {pid}")
            expect(re.search("Max core file size +unlimited", limits), f"{unit}: {limits}")
            c.wait(lambda node=node, unit=unit, pid=pid: c.sh(node, f"systemctl show -p MainPID --value {unit}")
                   not in (pid, "0"), 15, f"{unit} is back on {node}")
        dumped = c.sh(node, f"find / {' '.join(DUMPED.values())} -maxdepth 1 -name 'core*'")
        expect(not dumped, f"{node}: core files: {dumped}")
    c.wait_online()


def _check_files(c, canaries):
    for node in c.nodes.values():
        owners = {0, int(c.sh(node.name, "id -u duet"))}
        for path, mode, owner, names in canaries.files(node):
            if path.startswith(SOURCES) or path == SEEN:  # what the agent saw is judged by itself
                continue
            for name in names:
                expect(re.fullmatch(HOMES.get(name, ""), path), f"{node.name}: {name} is in {path}")
            expect(mode & 0o077 == 0 and owner in owners, f"{node.name}: {path} with {names} is {mode:o} of {owner}")


def test_no_secret_is_seen(c):
    """Passwords, keys and the pairing code are in no argument, environment, log, answer, backup or core file, and in no
    file but those that are for them."""
    canaries = Canaries()
    _prepare(c)
    with ProcessWatch(canaries) as watch:
        _pair(c, canaries)
        said = _form(c, canaries)
        expect(not canaries.within(said), f"a failed fencing says {canaries.within(said)}:\n{said}")
        _fail(c, canaries)
        for source, text in _told(c):
            expect(len(text) > 100, f"{source} says nothing")
            expect(not canaries.within(text), f"{source} tells {canaries.within(text)}")
        _crash(c)
    expect(watch.looks > 100, f"only {watch.looks} looks at the processes")
    watch.found.pop(("password of a resource", "environ"), None)  # so agents of resources get it, by their standard
    expect(not watch.found, f"seen in processes: {watch.found}")
    for node in c.nodes:
        with open(f"/proc/{c.nodes[node].init()}/root{SEEN}", "rb") as seen:
            seen = seen.read()
        expect((b"duet-checkpw" if node == "server4" else b"duet-run") in seen, f"{node}: the agent saw nobody")
        found = set(canaries.within(seen)) - {"password of a resource"}
        expect(not found, f"{node}: the agent saw {found} in processes")
    _check_files(c, canaries)


test_no_secret_is_seen.machines = True
