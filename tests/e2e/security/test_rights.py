# SPDX-License-Identifier: Apache-2.0
"""What the daemons may and what they cost: user, capabilities, sockets, memory; what they write for systemd.
Also their exposure, and hostile clients."""

import os
import re
import stat
import threading
import time

from harness.cluster import GROUP
from harness.crowd import Crowd
from harness.runner import expect, figure

EXPOSURE = {"duetd": 2.0, "duet-admind": 2.0, "duet-alertd": 2.0}  # SEC-UNIT-2: what reads foreign bytes
MEMORY = 32 * 1024  # KiB of PSS, all daemons of a node together


def _pid(c, node, unit):
    return c.sh(node, f"systemctl show -p MainPID --value {unit}")


def _status(c, node, pid):
    """/proc/PID/status as a dictionary."""
    return dict(line.split(":\t", 1) for line in c.sh(node, f"cat /proc/{pid}/status").splitlines() if ":\t" in line)


def test_no_rights(c):
    """duetd and duet-admind run as user duet, with no capability and no way to get one; also after a restart."""
    c.ready("server1")
    for turn in range(2):
        for node, unit in [(node, unit) for node in c.nodes for unit in ("duetd", "duet-admind")]:
            status = _status(c, node, _pid(c, node, unit))
            wanted = c.sh(node, "id -u duet"), c.sh(node, "id -g duet")
            expect(set(status["Uid"].split()) == {wanted[0]}, f"{node}: Uid {status['Uid']}, duet is {wanted[0]}")
            expect(set(status["Gid"].split()) == {wanted[1]}, f"{node}: Gid {status['Gid']}, duet is {wanted[1]}")
            expect(wanted[0] != "0", "user duet is root")
            for name in ("CapInh", "CapPrm", "CapEff", "CapBnd", "CapAmb"):
                expect(int(status[name], 16) == 0, f"{node}: {name} {status[name]}")
            expect(status["NoNewPrivs"].strip() == "1", f"{node}: NoNewPrivs {status['NoNewPrivs']}")
        if turn == 0:
            c.sh("server4", "systemctl restart duetd duet-admind", timeout=60)
            c.wait_online(30)


def test_exposure(c):
    """systemd-analyze security says 2.0 at most for the daemons that read foreign bytes. duet-execd takes nothing from
    the agents that it starts (ADR 32): they have the rights and the name spaces of PID 1."""
    for unit, limit in EXPOSURE.items():
        text = c.sh("server1", f"systemd-analyze security --no-pager {unit}.service")
        score = float(re.search(r"exposure level for \S+: ([0-9.]+)", text).group(1))
        print(f"      exposure of {unit}.service: {score} (limit {limit})", flush=True)
        expect(score <= limit, f"{unit}: exposure {score}:\n{text}")
    pid = _pid(c, "server1", "duet-execd")
    spaces = "readlink /proc/{0}/ns/mnt /proc/{0}/ns/net /proc/{0}/ns/uts /proc/{0}/ns/ipc"
    expect(c.sh("server1", spaces.format(pid)) == c.sh("server1", spaces.format(1)), "agents have another name space")
    own, first = _status(c, "server1", pid), _status(c, "server1", 1)
    for name in ("CapBnd", "CapEff", "Seccomp", "Seccomp_filters", "NoNewPrivs"):
        expect(own[name] == first[name], f"{name} of agents is {own[name]}, not {first[name]}")


def test_executor_has_no_network_socket(c):
    """duet-execd, the only process with rights, has no socket that a network reaches; duetd has some for what the fence
    host tells, UDP 1229 of the group and of each address of the node, never of all, only while a device wants that."""
    c.ready("server1")
    sockets = lambda node, program: [line.split() for line in c.sh(node, "ss -Hanp -t -u -w -0 -S").splitlines()
                                     if f'"{program}"' in line]
    heard = lambda node: {(words[0], words[4]) for words in sockets(node, "duetd")}
    # The service's address comes and goes; duetd looks every 10 s.
    wanted = lambda node: {("udp", f"{address}:1229") for address in ["225.0.0.12", *c.sh(node, "hostname -I").split()]
                           if ":" not in address}
    for node in c.nodes:
        expect(sockets(node, "corosync"), "ss shows no owners")
        for program in ("duet-execd", "duet-run"):
            found = sockets(node, program)
            expect(not found, f"{node}: {program} has network sockets: {found}")
        c.wait(lambda node=node: heard(node) == wanted(node), 15, f"{node}: duetd listens at {wanted(node)}")
        root = _status(c, node, _pid(c, node, "duet-execd"))
        expect(set(root["Uid"].split()) == {"0"}, f"duet-execd is not root: {root['Uid']}")
    c.duet("server1", "stonith update vmfence notice=no")
    try:
        c.wait(lambda: not any(sockets(node, "duetd") for node in c.nodes), 10, "no socket of duetd")
    finally:
        c.duet("server1", "stonith update vmfence notice=yes")


def test_admind_listens_to_the_cluster_only(c):
    """duet-admind has one socket for the network: port 2224 on the address that the cluster uses."""
    c.ready("server1")
    for name, node in c.nodes.items():
        found = [line.split() for line in c.sh(name, "ss -Hanp -t -u -w -0 -S").splitlines() if "duet-admind" in line]
        listening = [(words[1], words[4]) for words in found]
        expect(listening == [("LISTEN", f"{node.spec.address}:2224")], f"{name}: {listening}")


def test_sockets_are_closed_to_others(c):
    """The sockets of all daemons are open to those whom they are for, and to nobody else."""
    c.ready("server1")
    for node in c.nodes:
        sockets = "/run/duet/duetd.sock /run/duet/admind.sock /run/duet/execd.sock /run/duet/execd-admin.sock"
        found = c.sh(node, f"stat -c '%a %U %G' {sockets}").splitlines()
        expect(found == 2 * ["660 root haclient"] + 2 * ["660 root duet"], f"{node}: {found}")
        state = c.sh(node, "stat -c '%a %U' /var/lib/duet /var/lib/duet-admind").splitlines()
        expect(state == 2 * ["700 duet"], f"{node}: {state}")
        # SEC-FILE: what a running node has written is for its owner alone, and nobody else's.
        found = c.sh(node, "find /var/lib/duet* /run/duet /etc/corosync/authkey* /etc/cluster -type f "
                           "'(' -perm /077 -o -not '(' -user root -o -user duet ')' ')' -printf '%m %u %p\n'")
        expect(found == "", f"{node}: open to others: {found}")


class _Modes(threading.Thread):
    """Looks at the sockets again and again, as fast as it can; `loose` has what was open to others at any moment."""

    def __init__(self, node):
        super().__init__(daemon=True)
        self.folder, self.over = f"/proc/{node.init()}/root/run/duet", threading.Event()
        self.loose, self.gone, self.looks = set(), set(), 0

    def run(self):
        while not self.over.is_set():
            self.looks += 1
            for name in ("", "duetd.sock", "admind.sock", "execd.sock", "execd-admin.sock"):
                try:
                    facts = os.lstat(f"{self.folder}/{name}")
                except FileNotFoundError:
                    self.gone.add(name)
                    continue
                allowed = 0o755 if name == "" else 0o660
                if stat.S_IMODE(facts.st_mode) & ~allowed or facts.st_uid != 0:
                    self.loose.add((name, oct(facts.st_mode), facts.st_uid))


def test_sockets_are_never_open_to_others(c):
    """While the sockets are made anew there is no moment at which one is open to others (V5)."""
    c.ready("server1")
    watch = _Modes(c.server4)
    watch.start()
    for _ in range(3):
        c.sh("server4", "systemctl stop duetd duet-admind duet-admind.socket; systemctl start duet-admind.socket duetd")
    c.sh("server4", "s='duet-execd.socket duet-execd-admin.socket'; systemctl stop duet-execd $s; systemctl start $s")
    c.wait_online()
    watch.over.set()
    watch.join()
    print(f"      looked {watch.looks} times", flush=True)
    expect("duetd.sock" in watch.gone, "the sockets were not made anew")
    expect(not watch.loose, f"open to others: {watch.loose}")


def test_planted_links_are_not_followed(c):
    """A local user has put links where the next daemons make files in a folder that everybody may write in: they begin
    their work, and what the links point to is as before (V2)."""
    c.ready("server1")
    folder, other = (f"/proc/{node.init()}/root/dev/shm" for node in (c.server4, c.server1))
    parts = {re.sub(r"-\d+-", "-{}-", name) for name in os.listdir(other) if name.startswith("qb-duet")}
    expect(len(parts) >= 4, f"known names in /dev/shm: {parts}")
    last = int(c.sh("server4", "echo keep >/tmp/victim; chmod 666 /tmp/victim; sh -c 'echo $$'"))
    planted = [f"{folder}/{part.format(pid)}" for pid in range(last + 1, last + 500) for part in parts]
    for path in planted:
        os.symlink("/tmp/victim", path)
        os.lchown(path, 65534, 65534)
    try:
        c.sh("server4", "systemctl restart duetd duet-admind")
        c.wait_online()
        for unit in ("duetd", "duet-admind"):
            expect(last < int(_pid(c, "server4", unit)) < last + 500, f"{unit} has not met a link")
        expect(c.sh("server4", "cat /tmp/victim") == "keep", "a link was followed")
    finally:
        for path in planted:
            os.unlink(path)


def test_memory(c):
    """All daemons of a node together have at most 32 MiB (PSS), with the tutorial's group running."""
    c.ready("server1")
    for node in c.nodes:
        script = ("for p in $(pgrep -x 'duetd|duet-execd|duet-run|duet-admind|duet-webd'); do "
                  "echo $(cat /proc/$p/comm) $(sed -n 's/^Pss: *\\([0-9]*\\) kB/\\1/p' /proc/$p/smaps_rollup); done")
        parts = dict.fromkeys(("duetd", "duet-execd", "duet-admind"), 0)
        for line in c.sh(node, script).splitlines():
            name, size = line.split()
            parts[name] = parts.get(name, 0) + int(size)
        expect(all(parts.values()), f"{node}: no figure of a daemon: {parts}")
        total = sum(parts.values())
        print(f"      memory of the daemons on {node}: {total / 1024:.1f} MiB (limit {MEMORY // 1024} MiB): {parts}")
        expect(total <= MEMORY, f"{node}: {total} KiB: {parts}")


def _drop_in(c, node, unit="haproxy.service"):
    return c.sh(node, f"cat /run/systemd/system/{unit}.d/50-duet.conf 2>/dev/null", check=False)


def test_drop_in_of_a_managed_unit(c):
    """While systemd:haproxy is managed a run-time drop-in keeps systemd from restarting it; deleted, it is gone."""
    c.ready("server1")
    text = _drop_in(c, "server1")
    for line in ("Restart=no", "Before=duetd-leave.service"):
        expect(line in text.splitlines(), f"the drop-in has no line {line}: {text!r}")
    expect(c.sh("server1", "systemctl show -p Restart --value haproxy") == "no", "Restart= is not in force")
    expect(c.sh("server1", "systemctl show -p NeedDaemonReload --value haproxy") == "no", "systemd has not read it")
    c.duet("server1", "resource move hagroup server4 --wait=30")
    c.wait_served("server4")
    expect("Restart=no" in _drop_in(c, "server4"), "no drop-in on the node where it runs now")
    for rid in reversed(GROUP):
        c.duet("server1", f"resource delete {rid}")
    for node in c.nodes:
        c.wait(lambda node=node: _drop_in(c, node) == "", 10, f"{node}: drop-in gone with the resource")
        c.wait(lambda node=node: c.sh(node, "systemctl show -p Restart --value haproxy") != "no", 10,
               f"{node}: systemd knows that it is gone")
        expect(not re.search("50-duet", c.sh(node, "systemctl show -p DropInPaths --value haproxy")), node)
    expect(c.sh("server4", "systemctl is-active haproxy", check=False) != "active", "haproxy outlived its resource")


def test_blackbox(c):
    """USR1 makes duetd write what it did lately, readable by its user only; it goes on as before."""
    c.ready("server1")
    pid = _pid(c, "server1", "duetd")
    path = "/var/lib/duet/duetd.blackbox"
    c.sh("server1", f"rm -f {path}; systemctl kill -s USR1 duetd")
    # The mode is libqb's.
    written = f"test -s {path} && stat -c '%a %U' {path}"
    c.wait(lambda: c.sh("server1", written, check=False) in ("600 duet", "700 duet"), 10,
           "a blackbox that only duetd's user reads")
    expect(_pid(c, "server1", "duetd") == pid, "duetd was restarted")
    expect(c.is_online("server1", "server1"), "duetd does not answer")


def test_hostile_clients(c):
    """1,000 hostile clients of duet-admind's or duetd's socket: root is answered within 1 s, and a lost node is fenced
    as fast as ever (SEC-IPC 7)."""
    c.ready("server1")
    with Crowd(c.server1, "admind.sock"):
        for _ in range(3):
            began = time.monotonic()
            c.duet("server1", "pcsd status", check=False)
            figure("duet pcsd status beside 1,000 hostile clients", time.monotonic() - began, 1)
    with Crowd(c.server1, "duetd.sock"):
        descriptors = f"ls /proc/{_pid(c, 'server1', 'duetd')}/fd | wc -l"
        c.wait(lambda: int(c.sh("server1", descriptors)) >= 63, 10, "the crowd has taken all that it may")
        for _ in range(10):
            began = time.monotonic()
            c.duet("server1", "status")
            figure("duet status beside 1,000 hostile clients", time.monotonic() - began, 1)
        cut = c.server4.crash()
        c.wait(lambda: c.node_state("server4", "server1").get("state") == "offline", 30, "server4 known to be off")
        waited = c.dispatched("server1", cut) - c.learnt_of_loss("server1", cut)
        figure("fencing dispatched beside 1,000 hostile clients", waited, 0.5)
        expect(c.where("haproxy", "server1") == "server1", "the group does not run any more")
