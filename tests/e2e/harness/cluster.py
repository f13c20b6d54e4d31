# SPDX-License-Identifier: Apache-2.0
"""The cluster under test: Duet's commands and status on the two nodes of a lab, and bringing it to a known state."""

import json
import os
import re
import shlex
import time

from lab import cleanup, example, fencehost, hypervisor, procs, timing
from lab.lab import Lab, LabError, Progress

from . import checkers

HERE = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
GROUP = ("VIP", "haproxy")
LIFE = "resource create life ocf:labtest:Life --group hagroup"  # somebody outside hears where it runs (lives.py)
DEVICE = 'stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" op monitor interval=30s'


class Failure(AssertionError):
    """A fact that must hold does not."""


class Cluster:
    """One lab with Duet on it."""

    def __init__(self, build_dir, lab_id="e2e", verbose=False, vm=False):
        self.lab = Lab(lab_id, Progress(quiet=not verbose), vm)
        self.patience = 4 if vm else 1  # emulated machines: all that waits, waits longer
        self.group = (*GROUP, "life") if vm else GROUP  # what runs in it
        self.build_dir = build_dir
        self.two_hosts = False  # of the next lab
        self.devices = ()  # further fence devices that belong to the known state
        self.journal = self.lab.lock()
        self.nodes = self.lab.nodes
        self.server1, self.server4 = self.lab.node("server1"), self.lab.node("server4")

    # --- life of the lab

    def turn_into(self, vm):
        """From containers to virtual machines and back; the lab is gone, the next one is of the other kind."""
        if self.lab.settings.vm == vm:
            return False
        self.close()
        name = self.lab.settings.id
        self.__init__(self.build_dir, name + "vm" if vm else name.removesuffix("vm"), not self.lab.progress.quiet, vm)
        return True

    def fresh(self, recipe="base", packages=None):
        """A new lab with both nodes online and no configuration; `recipe` of the nodes' root file system, `packages`
        in place of those of this build."""
        self.devices = ()
        files = dict(example.files())
        for agent in ("Puppet", "Life"):
            files[f"/usr/lib/ocf/resource.d/labtest/{agent}"] = (os.path.join(HERE, "agents", agent), 0o755)
        files.update(checkers.node_files(self.lab.settings))
        self.lab.up(self.journal, recipe=recipe, build_dir=self.build_dir, files=files, packages=packages,
                    two_hosts=self.two_hosts)
        checkers.observe(self)
        self.lab.wait_corosync(40 * self.patience)
        self.wait_online(timeout=40)

    def machines(self, stock=False, packages=None):
        """A new lab whose nodes have the programs and no cluster; haproxy is configured. On `stock` nodes
        (lab/stock.py) it runs on both, so the test calls checkers.observe() itself once it has stopped it."""
        files = {**example.files(listed=False), **checkers.node_files(self.lab.settings)}
        self.lab.up(self.journal, build_dir=self.build_dir, cluster=False, enable=False, files=files,
                    two_hosts=self.two_hosts, stock=stock, packages=packages)
        if not stock:
            checkers.observe(self)

    def close(self):
        """Takes the lab down."""
        cleanup.undo(self.lab.settings)
        cleanup.forget(self.lab.settings)

    def other(self, node):
        """The name of the other node."""
        return "server4" if str(node) == "server1" else "server1"

    # --- commands

    def sh(self, node, script, check=True, timeout=60):
        """A shell script in a node; its stdout."""
        return self.nodes[node].sh(script, timeout=timeout, check=check)

    def duet(self, node, words, check=True, timeout=90, stdin=None):
        """`duet WORDS` on a node. words: a command line, or a list that is passed on as it is."""
        argv = ["duet", *(shlex.split(words) if isinstance(words, str) else words)]
        kwargs = {"stdin": stdin} if stdin is not None else {}
        done = self.nodes[node].run(argv, timeout=timeout, check=False, **kwargs)
        if check and done.returncode != 0:
            raise Failure(f"{node}# {shlex.join(argv)[:300]}: exit {done.returncode}\n{done.stdout}{done.stderr}")
        return done

    def refused(self, words, reason, node="server1"):
        """Checks that `duet WORDS` fails on the node, with `reason` in its error message."""
        done = self.duet(node, words, check=False)
        if done.returncode == 0 or reason not in done.stderr:
            raise Failure(f"{words}: exit {done.returncode}\n{done.stderr}")

    def guarded(self, words, reason, node="server1"):
        """Checks that the guard refuses `duet WORDS`: exit code 107, and `reason` in the error message."""
        done = self.duet(node, words, check=False)
        if done.returncode != 107 or reason not in done.stderr:
            raise Failure(f"{words}: exit {done.returncode}, expected 107 and '{reason}'\n{done.stderr}")

    def install(self, node, path):
        """`dpkg -i` of a package of this machine in a node; what dpkg prints."""
        target = f"/root/{os.path.basename(path)}"
        with open(path, "rb") as package:
            self.nodes[node].write(target, package.read())
        return self.sh(node, f"DEBIAN_FRONTEND=noninteractive dpkg -i {target} 2>&1", timeout=120 * self.patience)

    def status(self, node="server1"):
        """`duet status` as JSON; raises Failure when it cannot be had."""
        done = self.duet(node, "status --output-format json", timeout=20)
        try:
            return json.loads(done.stdout)
        except ValueError as bad:
            raise Failure(f"{node}: status is no JSON: {bad}: {done.stdout[:300]}") from bad

    def try_status(self, node="server1"):
        """status() or None."""
        try:
            return self.status(node)
        except (Failure, LabError):
            return None

    # --- looking into the status

    def resource(self, rid, node="server1", status=None):
        """The primitive with this id in the status, or None."""
        status = status or self.try_status(node) or {"resources": []}
        for entry in status["resources"]:
            for primitive in entry.get("members") or [entry]:
                if primitive["id"] == rid:
                    return primitive
        return None

    def where(self, rid, node="server1"):
        """Name of the node where the resource is started, as `node` tells it, or None."""
        found = self.resource(rid, node)
        return found["node"] if found and found["role"] == "started" and found.get("node") else None

    def node_state(self, which, node="server1", status=None):
        """The status entry of a node, as `node` tells it; an empty dictionary when there is none."""
        status = status or self.try_status(node) or {"nodes": []}
        return next((entry for entry in status["nodes"] if entry["name"] == which), {})

    def is_online(self, which, node="server1", status=None):
        """Whether `node` tells that the node is a member and has joined; standby and maintenance do not matter."""
        entry = self.node_state(which, node, status)
        return entry.get("state") in ("online", "standby", "maintenance") and not entry.get("pending")

    def failed_actions(self, node="server1"):
        """The list of failed actions."""
        return self.status(node)["failed_actions"]

    # --- waiting

    def wait(self, condition, timeout, what, interval=0.05):
        """Waits until condition() is true; Failure with the last status otherwise. `timeout` is for an idle machine."""
        try:
            return procs.wait_until(condition, timing.timeout(timeout * self.patience), what,
                                    max(interval, self.server1.rest))
        except LabError as late:
            seen = "\n".join(f"{name}# duet status\n{self.text_status(name)}" for name in self.nodes)
            raise Failure(f"{late}\n{seen}") from late

    def text_status(self, node):
        """`duet status --full` in words, for messages of failure."""
        try:
            done = self.nodes[node].run(["duet", "status", "--full"], check=False, timeout=10)
            return done.stdout + done.stderr
        except LabError as failed:
            return str(failed)

    def wait_online(self, timeout=30, nodes=("server1", "server4")):
        """Waits until every node tells that both are online and joined."""
        def complete():
            for node in nodes:
                status = self.try_status(node)
                if not status or not all(self.is_online(name, status=status) for name in self.nodes):
                    return False
            return True
        self.wait(complete, timeout, "both nodes online", 0.1)

    def wait_started(self, rid, where, timeout=20, node=None):
        """Waits until `node` (default: where it runs) tells that the resource is started on `where`."""
        self.wait(lambda: self.where(rid, node or where) == where, timeout, f"{rid} started on {where}")

    def wait_served(self, where, timeout=30):
        """Waits until the tutorial's group runs on `where`."""
        for rid in self.group:
            self.wait_started(rid, where, timeout)

    def wait_heartbeats(self):
        """Waits until each node has applied two further heartbeats of each node. The second ones confirm the first
        ones, so both nodes then have the present state, and agree on the preferred survivor."""
        before = checkers.heartbeats(self)
        self.wait(lambda: sum(count >= 2 for count in (checkers.heartbeats(self) - before).values()) >= 4, 5,
                  "two heartbeats of each node", 0.2)

    # --- the tutorial's group

    def tutorial(self, where="server1"):
        """Creates the tutorial's group, in machines with `life` at its end, and waits until it runs on `where`."""
        script = f"{example.IN_NODE}/cluster.sh"
        if self.lab.settings.vm:  # a shell agent for the address would need seconds on an emulated processor
            self.duet(where, f"resource op defaults timeout={20 * self.patience}s")
            slow = f"s/check-start-period=0s/check-timeout={5 * self.patience}s check-interval=10s/"
            script = f"sed -e s/ocf:heartbeat:/ocf:duet:/ -e '{slow}' {script} | sh && duet {LIFE}"
        self.sh(where, script, timeout=120)
        self.wait(lambda: self.where("haproxy", where), 30, "haproxy started")
        if self.where("haproxy", where) != where:
            self.duet(where, f"resource move hagroup {where} --wait=30")
        self.wait_served(where)
        self.wait_settled()

    def wait_settled(self, timeout=30):
        """Waits until the fence device is proven and health is OK on both nodes."""
        def settled():
            return all((self.try_status(name) or {}).get("health", {}).get("state") == "ok" for name in self.nodes)
        self.wait(settled, timeout, "health ok on both nodes", 0.2)

    def ready(self, where="server1"):
        """Back to the known state: both nodes up and online, only the tutorial's configuration, group on `where`."""
        for host in self.lab.hosts().values():
            host.repair(self.journal)
        for name, node in self.nodes.items():
            if node.power() == "paused":
                node.thaw()
            if not node.is_on():
                node.start()
            node.wait_booted()
            node.plug()
            for unit in ("corosync", "duetd"):
                if self.sh(name, f"systemctl is-active {unit}", check=False) != "active":
                    self.sh(name, f"systemctl reset-failed {unit}; systemctl start {unit}", check=False)
        fencehost.start(self.lab.settings, self.journal)
        self.wait_online(40)
        # The test agent keeps its state until its resources are deleted, or their monitors would fail.
        for name in self.nodes:
            self.sh(name, "rm -f /run/puppet/*/*.delay /run/puppet/*/*.exit /run/puppet/*/*.hang")
        if self.resource("haproxy") is None:
            self.tutorial(where)
        else:
            self._tidy(where)
            self.wait_served(where)
            self.wait_settled()
        for name in self.nodes:
            self.sh(name, "rm -rf /run/puppet /var/log/puppet.log; mkdir -p /run/puppet")

    def pair(self):
        """The nodes know each other: those of the lab begin with a corosync.conf but no pairing."""
        if self.duet("server1", "pcsd status", check=False).returncode != 0:
            code = self.duet("server4", "token").stdout.strip()
            self.duet("server1", f"cluster auth server4 --token={code}")

    def _tidy(self, where):
        status = self.status(where)
        keep = {"hagroup", "vmfence", *self.group, *self.devices}
        self.duet(where, "property set stonith-enabled=true maintenance-mode=false")
        for name in self.nodes:
            if self.node_state(name, status=status).get("standby"):
                self.duet(where, f"node unstandby {name}")
        for entry in status["resources"]:
            for part in reversed(entry["members"]) if entry["id"] == "hagroup" else [entry]:
                if part["id"] not in keep:
                    self.duet(where, f"resource delete {part['id']}", timeout=120)
        for rid in ("hagroup", *self.group):
            self.duet(where, f"resource clear {rid}", check=False)
        self.clean_up(where, check=False)
        if self.where("haproxy", where) != where:
            self.duet(where, f"resource move hagroup {where} --wait=30")

    def clean_up(self, node, rid="", check=True):
        """`resource cleanup` and its probes. A fault before them is found by a probe, and counts as no failure."""
        self.duet(node, f"resource cleanup {rid}", check=check)
        self.duet(node, "status wait 20", check=check)

    def fill_store(self, node):
        """Puts the node's store on a small file system and fills that; /var/lib/duet/filler is what to remove."""
        self.sh(node, "systemctl stop duetd; cp -a /var/lib/duet /run/copy;"
                      "mount -t tmpfs -o size=$(($(du -sk /run/copy | cut -f1) + 2048))k tmpfs /var/lib/duet;"
                      "cp -a /run/copy/. /var/lib/duet/; chown --reference=/run/copy /var/lib/duet;"
                      "chmod --reference=/run/copy /var/lib/duet; systemctl start duetd", timeout=60)
        self.wait_online(30)
        self.sh(node, "dd if=/dev/zero of=/var/lib/duet/filler bs=4k 2>/dev/null; true")

    # --- facts from outside

    def boots(self):
        """{node: (pid, start time) of init}, None for a node that is off: changes when a node was fenced."""
        found = {}
        for name, node in self.nodes.items():
            pid = hypervisor.init_pid(self.lab.settings, node.spec)
            found[name] = (pid, procs.start_time(pid)) if pid else None
        return found

    def first_line(self, node, program, words, since):
        """When `program` of `node` first logged something with these words (a pattern) after `since`, or None."""
        # The journal does not know the unit of a corosync that has left its cgroup.
        script = f"journalctl -o short-unix -q --no-pager -t {program} --since=@{since - 1:.0f}"
        moments = (float(line.split()[0]) for line in self.sh(node, script).splitlines() if re.search(words, line))
        return next((moment for moment in moments if moment >= since), None)

    def lost_member(self, node, since, within=0):
        """When corosync of `node` formed the membership that its peer had left (wall clock), by its journal. That
        must have happened already, or happen `within` so many seconds."""
        return self.wait(lambda: self.first_line(node, "corosync", r"Members .*\bleft: ", since), within,
                         f"{node}'s corosync sees a member leave", 0.3)

    def learnt_of_loss(self, node, since):
        """When `node` was told that its peer is gone: by the peer's host or fence device, or else by corosync."""
        told = " reported by its host$| lost: it is silent, and its fence device reports it as off$"
        return self.first_line(node, "duetd", told, since) or self.lost_member(node, since)

    def dispatched(self, node, since):
        """When duetd of `node` gave the first order to fence its peer after `since` (wall clock), by its journal."""
        given = self.first_line(node, "duetd", f": fencing {self.other(node)} through ", since)
        if given is None:
            raise Failure(f"{node}'s duetd gave no order to fence")
        return given

    def fencings(self):
        """How often the fence host switched each domain off so far: {domain: count}."""
        counts = {node.spec.domain: 0 for node in self.nodes.values()}
        with open(fencehost.log_path(self.lab.settings), encoding="utf-8", errors="replace") as log:
            for line in log:
                domain = fencehost.switched_off(line)
                if domain:
                    counts[domain] = counts.get(domain, 0) + 1
        return counts

    def unit_start(self, node, unit="haproxy"):
        """What changes when systemd starts the unit again: its invocation id and main process."""
        return self.sh(node, f"systemctl show -p InvocationID -p MainPID --value {unit} | tr '\\n' ' '")

    def runs_haproxy(self, node: str) -> bool:
        """Whether a haproxy process serves there. The readiness test runs `haproxy -c` on a passive node, too."""
        commands = [line.split() for line in self.sh(node, "pgrep -ax haproxy", check=False).splitlines()]
        return any("-f" in words and "-c" not in words for words in commands)

    def puppet_log(self, node):
        """[(time, resource, action, word)] of the test agent on a node."""
        entries = []
        for line in self.sh(node, "cat /var/log/puppet.log 2>/dev/null", check=False).splitlines():
            moment, rid, action, word = line.split()
            entries.append((float(moment), rid, action, word))
        return entries

    def now(self):
        """Wall clock; the nodes share it."""
        return time.time()
