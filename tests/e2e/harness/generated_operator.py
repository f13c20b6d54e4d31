# SPDX-License-Identifier: Apache-2.0
"""Types drawn commands on a serving pair, follows their advice, and judges the outcome from outside."""

import json
import random
import re
import shlex
import socket
import threading
import time

from lab import network, sampler
from lab.settings import NODES, VIP, LabError

from .cluster import Failure
from .drawn_commands import FLOATING, Drawer, is_allowed

ALL_NODES = "(--all|server1.* server4|server4.* server1)"
MEANS_TO_STOP = re.compile(r"^resource ((safe-)?disable|delete|remove|debug-stop) |target-role=[Ss]topped|"
                           r"stop-all-resources=true|^node standby .*" + ALL_NODES)
MEANS_TO_FENCE = re.compile(r"# duet (stonith fence|cluster kill)")
# These change more than the configuration, so no rollback undoes them.
TAKES_APART = re.compile(r"^(stonith fence|node reboot (server|--all)|host deauth|"
                         r"cluster (kill|destroy|rename|link|node (remove|rename|replace)))")
WARNS_OF_OUTAGE = re.compile(r"^Warning:.*(\n +.*)*\b(stop|down\b|nowhere|start|fail|serve|apart\b)", re.MULTILINE)
WARNS_OF_FENCING = re.compile(r"^Warning:.*(\n +.*)*\bfenced\b", re.MULTILINE)
CUT_OFF = (112, 137, 143)  # exit codes of a command whose own node is powered off or rebooted
RETURNS_WITHIN = 30  # seconds


class Harm(Failure):
    """A command has done what it neither meant nor warned of."""


def advised(output):
    """The commands of the output's "Fix:" lines that can be typed as printed."""
    for line in re.findall(r"^ *Fix: (.*)", output, re.MULTILINE):
        for command in re.findall(r"\bduet ((?:'[^']*'|\"[^\"]*\"|[^;,('\"&])+)", re.split(r"[;,]? or\b", line)[0]):
            words = shlex.split(command)
            if is_allowed(words) and not re.search(r"\b(?!VIP|INFINITY)[A-Z]{2,}\b|\.\.\.", command):
                yield words


class Holders(threading.Thread):
    """Looks every 20 ms for a floating address on both nodes."""

    def __init__(self, settings):
        super().__init__(daemon=True)
        self.pairs = {address: [sampler.Watch(settings, spec, address) for spec in NODES] for address in FLOATING}
        self.held, self.doubled, self.ended = set(), set(), threading.Event()
        self.start()

    def run(self):
        while not self.ended.wait(0.02):
            # The first node is asked twice, because the address can move between two questions.
            seen = {address: {one.look(), other.look(), one.look()} for address, (one, other) in self.pairs.items()}
            self.held = {address for address in seen if "1" in seen[address]}
            self.doubled |= {address for address in seen if seen[address] == {"1"}}
        for watch in sum(self.pairs.values(), []):
            watch.close()


class Operator:
    """One pair, as a group or with the service on both nodes."""

    def __init__(self, c, on_both, packages):
        self.c, self.on_both, self.packages = c, on_both, packages
        self.holders, self.table, self.commit, self.labs = None, [], 0, 0
        self.transcript, self.typed, self.usable, self.serving = [], 0, False, False

    def close(self):
        if self.holders:
            self.holders.ended.set()
            self.holders.join()

    def _set_up(self):
        c = self.c
        self.close()
        self.labs += 1
        c.machines(packages=self.packages)
        code = c.duet("server4", "token").stdout.strip()
        c.duet("server1", f"init TestCluster server4 --token={code} '--fence-map=server1:Node1;server4:Node4' "
                          f"--vip={VIP}/24 --service=haproxy --check-url=http://127.0.0.2/alive --wait"
                          + " --on-both" * self.on_both, timeout=180)
        c.wait_settled(60)
        for node in c.nodes:
            c.sh(node, "cp /etc/haproxy/haproxy.cfg /root; duet export >/root/saved")
        self.table = json.loads(c.duet("server1", "help --json").stdout)["commands"]
        self.holders, self.usable = Holders(c.lab.settings), True

    def _answers(self, address):
        try:
            with network.entered(f"/run/netns/{self.c.lab.settings.netns}"):
                connection = socket.create_connection((address, 80), 1)
            with connection:
                connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
                return b" 200 " in connection.recv(20)
        except OSError:
            return False

    def _serves(self, within):
        end = time.monotonic() + within
        while not any(map(self._answers, self.holders.held)):
            if time.monotonic() >= end:
                return False
            time.sleep(0.2)
        return True

    def _configuration(self, node):
        return self.c.sh(node, "duet export cmd; cat /etc/corosync/corosync.conf", check=False)

    def _runs_twice(self):
        return all(self.c.sh(node, "pgrep -x haproxy", check=False) for node in self.c.nodes)

    def _run(self, node, words):
        done = self.c.nodes[node].run(["timeout", "-s", "KILL", "150", "duet", *words], timeout=160, check=False)
        output = done.stdout + done.stderr
        self.transcript.append(f"{node}# duet {shlex.join(words)}\n{output[:2000]}[exit {done.returncode}]")
        return done.returncode, output

    def _check_exclusive(self):
        if self.holders.doubled:
            raise Harm(f"{' and '.join(self.holders.doubled)} was on both nodes")

    def _type(self, node, words, depth=0):
        """Runs and judges one command, and then its advice."""
        c, line = self.c, " ".join(words)
        before = self._configuration(node)
        self.typed += 1
        code, output = self._run(node, words)
        if TAKES_APART.search(line) and (code in (0, *CUT_OFF) or code < 0) and "--dry-run" not in words:
            self.usable = False
            time.sleep(5)
            self._check_exclusive()
            return
        if code == 70 or not 0 <= code < 128:
            raise Harm("the command has crashed or hung")
        if line.startswith("cluster stop") and code == 0 and "--dry-run" not in words:
            return self._start_again(line, output)
        after = self._configuration(node)
        is_refusal = code != 0 and not re.search(r"\bcommit(ted)? #?\d", output, re.IGNORECASE)
        if after != before and (is_refusal or "--dry-run" in words):
            raise Harm("a refusal or a dry run has changed the configuration")
        if not is_refusal:
            c.duet(node, "status wait 10", check=False)
        meant = MEANS_TO_STOP.search(line)
        warned = after != before and WARNS_OF_OUTAGE.search(output) and not (code == 0 and "--safe" in words)
        # An outage can follow its warning by many seconds, so the rest of the episode is excused.
        self.serving = self.serving and not warned and not (meant and not is_refusal)
        is_down = self.serving and not self._serves(RETURNS_WITHIN)
        self._check_exclusive()
        if is_down:
            raise Harm("the service stays down without a warning")
        if after != before and "systemd:haproxy" in after and not re.search("clone|promotable|manage|maint", after):
            c.wait(lambda: not self._runs_twice(), RETURNS_WITHIN, "haproxy on one node only", 0.5)
        for advice in advised(output) if depth < 2 else ():
            if self.usable:
                self._type(node, advice, depth + 1)

    def _start_again(self, line, output):
        """Judges a `cluster stop` and undoes it, which no rollback does. A new lab would take much longer."""
        excused = re.search(ALL_NODES, line) or re.search(r"Warning|will stop|--yes", output + line)
        if self.serving and not excused and not self._serves(RETURNS_WITHIN):
            raise Harm("the service stays down without a warning")
        for node in self.c.nodes:
            self.c.duet(node, "cluster start")
        self.c.wait_online(60)
        self.c.duet("server1", "status wait 10", check=False)
        self._check_exclusive()

    def _roll_back(self):
        rollback = ["rollback", str(self.commit), "--yes"]
        code, output = self._run("server1", rollback)
        for _ in range(2):  # a resource has to be managed first, and then one instance of a clone has to stop
            if code != 0:
                for advice in advised(output):
                    self._run("server1", advice)
                code, output = self._run("server1", rollback)
        self.c.duet("server1", "status wait 30", check=False)
        if code != 0 or not self._serves(RETURNS_WITHIN):
            raise Harm("the rollback has not brought the service back")
        if self.c.duet("server1", "pcsd status", check=False).returncode != 0:
            raise Harm("the nodes are no longer paired")
        self._check_exclusive()

    def episode(self, seed):
        """A few commands and a rollback. Returns the harm with the commands that led to it, or None."""
        if not self.usable:
            self._set_up()
        self.c.duet("server1", "resource cleanup", check=False)
        self.commit = self.c.status()["commit"]
        self.transcript, self.serving, rng = [], True, random.Random(seed)
        names = {"service": "haproxy-clone" if self.on_both else "hagroup", "commit": self.commit}
        fencings, harm = self.c.fencings(), None
        try:
            for words in Drawer(self.table, rng, names).episode():
                if self.usable:
                    self._type(rng.choice(sorted(self.c.nodes)), words)
            if self.usable:
                self._roll_back()
        except (Failure, LabError) as failure:
            harm = str(failure)
            time.sleep(2)  # the fence host writes its log after the power-off
        if self.c.fencings() != fencings and not MEANS_TO_FENCE.search(self.transcript[-1].partition("\n")[0]):
            self.usable = False
            if not self.holders.doubled:
                harm = None if WARNS_OF_FENCING.search("\n".join(self.transcript)) else "a node was fenced unannounced"
        self.usable = self.usable and not harm
        return harm and "\n".join([f"seed {seed}: {harm}", *self.transcript, self.c.text_status("server1")])


def campaign(c, on_both, seed, commands, packages=None):
    """Yields each harm of the episodes from `seed` on, until that many commands have been typed."""
    operator, began = Operator(c, on_both, packages), time.monotonic()
    try:
        while operator.typed < commands:
            if harm := operator.episode(seed):
                yield harm
            seed += 1
    finally:
        operator.close()
        print(f"      {operator.typed} commands in {time.monotonic() - began:.0f} s on {operator.labs} labs; "
              f"the next seed is {seed}", flush=True)
