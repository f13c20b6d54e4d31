# SPDX-License-Identifier: Apache-2.0
"""Types drawn commands on a serving pair, follows their advice, and judges the outcome from outside."""

import collections
import json
import random
import re
import shlex
import time

from lab.settings import VIP, LabError

from .asked_stops import HELD_BACK, TAKES_NODES, are_untied, asked_to_stop, fencing_of
from .cluster import Failure
from .drawn_commands import TAKES_APART, Drawer, is_allowed
from .outside_view import PAGE, Holders, configuration, look

MEANS_TO_FENCE = re.compile(r"^(stonith fence|cluster kill)")  # the rule never refuses these
BY_THE_RULE = re.compile(r"^Error:.*(\bE20\b|\bcheck\b.*\bfails\b)", re.MULTILINE)
REFUSES_MORE = re.compile(r"--safe|--strict|safe-disable")
WAITS = re.compile(r"--wait|^resource (restart|move|relocate run|debug-start) ")
REFUSED = 107
CUT_OFF = (112, 137, 143)  # exit codes of a command whose own node is powered off or rebooted
RETURNS_WITHIN = 15  # seconds
FAILS_WITHIN = 5  # seconds
FORCED_SHARE = 0.8

SPOIL = "echo '    blance roundrobin' >>/etc/haproxy/haproxy.cfg"
REPAIR = ("cp /opt/haproxy.cfg /etc/haproxy; "  # drawn commands overwrite the copy in /root
          "! test -L /etc/systemd/system/haproxy.service || systemctl unmask haproxy")
# What makes the rule matter: (where, a shell command). Faults of the machines come last, so that they refuse no other.
FAULTS = (
    ("active", "duet resource create extra ocf:heartbeat:Dummy && duet constraint location extra avoids {idle}"),
    ("active", "duet resource create extra ocf:heartbeat:Dummy && duet constraint location extra avoids {active}"),
    ("active", "duet node standby {idle} --force"),
    ("idle", "duet cluster stop --force"),
    ("idle", "systemctl mask haproxy"),
    ("idle", SPOIL),
    ("active", SPOIL))


class Harm(Failure):
    """A command has done what it did not ask for, or was refused for nothing."""


def advised(output):
    """The commands of the output's "Fix:" lines that can be typed as printed."""
    for line in re.findall(r"^ *Fix: (.*)", output, re.MULTILINE):
        for command in re.findall(r"\bduet ((?:'[^']*'|\"[^\"]*\"|[^;,('\"&])+)", re.split(r"[;,]? or\b", line)[0]):
            words = shlex.split(command)
            if is_allowed(words) and not re.search(r"\b(?!VIP|INFINITY)[A-Z]{2,}\b|\.\.\.", command):
                yield words


class Operator:
    """One pair, as a group or with the service on both nodes."""

    def __init__(self, c, on_both, packages):
        self.c, self.on_both, self.packages = c, on_both, packages
        self.holders, self.table, self.usable, self.counts = None, [], False, collections.Counter()
        self.view, self.rng, self.transcript = None, None, []
        self.asked = set()  # the services that may go down now
        self.ended_by = ""  # the command after which a node is fenced or the pair is apart

    def close(self):
        if self.holders:
            self.holders.ended.set()
            self.holders.join()

    def _set_up(self):
        c = self.c
        self.close()
        self.counts["labs"] += 1
        c.machines(packages=self.packages)
        code = c.duet("server4", "token").stdout.strip()
        c.duet("server1", f"init TestCluster server4 --token={code} '--fence-map=server1:Node1;server4:Node4' "
                          f"--vip={VIP}/24 --service=haproxy --check-url=http://127.0.0.2/alive --wait"
                          + " --on-both" * self.on_both, timeout=180)
        c.wait_settled(60)
        for node in c.nodes:
            c.sh(node, "cp /etc/haproxy/haproxy.cfg /opt; cp /opt/haproxy.cfg /root; duet export >/root/saved")
        self.table = json.loads(c.duet("server1", "help --json").stdout)["commands"]
        self.holders, self.usable, self.view = Holders(c.lab.settings), True, look(c)

    def _check_exclusive(self):
        if self.holders.doubled:
            raise Harm(f"{' and '.join(self.holders.doubled)} was on both nodes")

    def _rest(self, until=lambda: True, within=0):
        """Looks at the cluster at rest, until the condition holds or the time is over. Returns whether it holds."""
        end = time.monotonic() + within
        while True:
            for node in self.view.members:
                if self.c.duet(node, "status wait 30", check=False).returncode in (0, 124):
                    break
            self.view = look(self.c, self.view.config)
            self._check_exclusive()
            if until() or time.monotonic() >= end:
                return bool(until())
            time.sleep(0.2)

    def _run(self, node, words):
        argv = ["duet", "-v", *words]  # -v shows the ids of the messages
        done = self.c.nodes[node].run(["timeout", "-s", "KILL", "150", *argv], timeout=160, check=False)
        output = done.stdout + done.stderr
        self.transcript.append(f"{node}# {shlex.join(argv)}\n{output[:2000]}[exit {done.returncode}]")
        return done.returncode, output

    def _has_dry_run(self, line):
        rows = [row for row in self.table if f"{line} ".startswith(row["words"] + " ")]
        return (rows and max(rows, key=lambda row: len(row["words"]))["changes"]
                or line.startswith(("rollout ", "node reboot server", "node reboot --all")))

    def _try(self, node, words):
        """Runs a command after its dry run. Returns its exit code, its output, and whether it may have had effect."""
        line, before, foretold = " ".join(words), configuration(self.c, node), None
        is_dry = "--dry-run" in words or "--help" in words
        if self._has_dry_run(line) and not is_dry:
            foretold, _ = self._run(node, ["--dry-run", *words])
            if configuration(self.c, node) != before:
                raise Harm("a dry run has changed the configuration")
        code, output = self._run(node, words)
        if not is_dry and (MEANS_TO_FENCE.search(line) or TAKES_APART.search(line)):
            if code in (0, *CUT_OFF) or code < 0:
                self.ended_by, code = line, 0
        if code == 70 or not 0 <= code < 128:
            raise Harm("the command has crashed or hung")
        has_waited_in_vain = foretold == 0 and code in (1, 124) and WAITS.search(line)
        is_done = code == 0 or has_waited_in_vain or re.search(r"\bcommit(ted)? #?\d", output, re.IGNORECASE)
        if (is_dry or not is_done) and configuration(self.c, node) != before:
            raise Harm("a refusal or a dry run has changed the configuration")
        if foretold not in (None, code) and not has_waited_in_vain:
            raise Harm(f"the dry run exits with {foretold}, but the command with {code}")
        return code, output, is_done and not is_dry

    def _lost(self, before):
        return before.places.keys() - self.view.places.keys()

    def _judge(self, node, words, is_done):
        """No service may be lost that was not asked to stop."""
        before = self.view
        self._rest()
        if is_done:
            self.asked |= asked_to_stop(node, words, before.config, self.view.config)
        excused = self.asked | before.bare_addresses()
        if self.asked & before.behind_page or are_untied(self.view.config, before.behind_page):
            excused.add(PAGE)
        if self._lost(before) - excused and not self._rest(lambda: self._lost(before) <= excused, RETURNS_WITHIN):
            raise Harm(f"nobody has asked to stop {' and '.join(sorted(self._lost(before) - excused))}")
        self.counts["asked stops"] += bool(self._lost(before))
        config = json.dumps(self.view.config)
        if not HELD_BACK.search(config):
            self.asked = set()
            if self.view.haproxies > 1 and "systemd:haproxy" in config and not self.view.config.get("clones"):
                if not self._rest(lambda: self.view.haproxies < 2, RETURNS_WITHIN):
                    raise Harm("haproxy runs on both nodes")

    def _force(self, node, words):
        """Repeats a command that the rule has refused. It must then do harm."""
        before = self.view
        self.counts["forced"] += 1
        code, _, is_done = self._try(node, [*words, "--force"])
        if code == REFUSED:
            raise Harm("--force has not overridden the refusal")
        if is_done and not self._rest(lambda: self._lost(before), RETURNS_WITHIN if self.ended_by else FAILS_WITHIN):
            raise Harm("the refusal was needless: every service still serves")

    def _type(self, node, words, depth=0):
        """Runs and judges one command. Then forces it, or follows its advice."""
        line = " ".join(words)
        self.counts["commands"] += 1
        code, output, is_done = self._try(node, words)
        if self.ended_by and not TAKES_NODES.search(line):
            time.sleep(0 if MEANS_TO_FENCE.search(line) else FAILS_WITHIN)  # nothing tells when a pair apart is at rest
            return self._check_exclusive()
        self._judge(node, words, is_done)
        if code == REFUSED and BY_THE_RULE.search(output) and not REFUSES_MORE.search(line):
            self.counts["refused by the rule"] += 1
            if "--dry-run" not in words and self.rng.random() < FORCED_SHARE:
                return self._force(node, words)
        for advice in advised(output) if depth < 2 else ():
            if not self.ended_by:
                self._type(node, advice, depth + 1)

    def _add_faults(self):
        """Half of the episodes begin with one or two faults. Returns whether this one does."""
        active, = self.view.places[PAGE]
        nodes = {"active": active, "idle": self.c.other(active)}
        for number in sorted(self.rng.sample(range(len(FAULTS)), self.rng.choice((0, 0, 1, 2)))):
            node, script = nodes[FAULTS[number][0]], FAULTS[number][1].format(**nodes)
            self.transcript.append(f"{node}# {script}")
            self.c.sh(node, script, check=False)  # two faults may exclude each other
            self._rest()
        return bool(self.transcript)

    def _bring_up(self, fencings):
        """Undoes what no rollback does. A new lab would take much longer."""
        c = self.c
        # A cluster without resources has nothing to take over, and fences nobody.
        fences = self.view.config["resources"] and all(fencing_of(name) in self.view.places for name in c.nodes)
        if self.ended_by.startswith("cluster kill") and fences:
            c.wait(lambda: len(self.view.members) < 2 or c.fencings() != fencings, RETURNS_WITHIN, "a fencing")
        for name, node in c.nodes.items():
            if self.ended_by:
                node.start()
                node.wait_booted()
            c.sh(name, REPAIR)
        if self.ended_by or len(self.view.members) < 2:
            for name in c.nodes:
                c.duet(name, "cluster start")
            c.wait_online(60)
            self.view = look(c, self.view.config)
        c.duet("server1", "resource cleanup", check=False)
        self._rest()

    def _roll_back(self, commit):
        rollback = ["rollback", str(commit), "--yes"]
        code, output = self._run("server1", rollback)
        for _ in range(3):  # a resource has to be managed first, then to be disabled, and a clone's instance to stop
            if code != 0:
                for advice in advised(output):
                    self._run("server1", advice)
                code, output = self._run("server1", rollback)
        if code != 0 or not self._rest(lambda: PAGE in self.view.places, RETURNS_WITHIN):
            raise Harm("the rollback has not brought the service back")
        if self.c.duet("server1", "pcsd status", check=False).returncode != 0:
            raise Harm("the nodes are no longer paired")

    def _play(self, commit):
        names = {"service": "haproxy-clone" if self.on_both else "hagroup", "commit": commit}
        for words in Drawer(self.table, self.rng, names, self._add_faults()).episode():
            if self.view.members and not self.ended_by:
                self._type(self.rng.choice(self.view.members), words)

    def _harm_of(self, *steps):
        try:
            for step in steps:
                step()
        except (Failure, LabError) as failure:
            return "\n".join([str(failure), *self.transcript, self.c.text_status("server1")])
        return None

    def episode(self, seed):
        """A few commands and a rollback. Returns the harm with the commands that led to it, or None."""
        c = self.c
        if not self.usable:
            self._set_up()
        c.duet("server1", "resource cleanup", check=False)
        self._rest()
        self.transcript, self.rng, self.asked, self.ended_by = [], random.Random(seed), set(), ""
        commit, fencings = c.status()["commit"], c.fencings()
        harm = self._harm_of(lambda: self._play(commit))
        if c.fencings() != fencings and not MEANS_TO_FENCE.search(self.ended_by):
            harm = "\n".join(["a node was fenced although nobody asked for that", harm or "\n".join(self.transcript)])
            self.usable = False
        elif TAKES_APART.search(self.ended_by):
            self.usable = False
        else:
            later = self._harm_of(lambda: self._bring_up(fencings), lambda: self._roll_back(commit))
            self.usable, harm = not later, harm or later
        return harm and f"seed {seed}: {harm}"


def campaign(c, on_both, seed, commands, packages=None):
    """Yields each harm of the episodes from `seed` on, until that many commands have been typed."""
    operator, began = Operator(c, on_both, packages), time.monotonic()
    try:
        while operator.counts["commands"] < commands:
            if harm := operator.episode(seed):
                yield harm
            seed += 1
    finally:
        operator.close()
        counts = ", ".join(f"{name}: {count}" for name, count in sorted(operator.counts.items()))
        print(f"      {counts}; {time.monotonic() - began:.0f} s; the next seed is {seed}", flush=True)
