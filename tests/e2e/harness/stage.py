# SPDX-License-Identifier: Apache-2.0
"""Plays scenarios on a pair in lock-step, so that their outcome does not depend on how fast anything is.

Every start and stop of agents/Actor waits for its cue. When the manager has begun all that it can, those operations are
one step, and all get their cue. So two operations share a step unless the manager lets one wait for the other.

An outcome is a line such as "stop a@server1, stop b@server1 > fence server1 > start a@server4 = a@server4": the steps,
then what runs in the end. It is read from the agent's files and the nodes' power, not from what the manager reports.
"""

import os
import pathlib
import time

from lab import hypervisor, procs

from .cluster import HERE, Failure
from .scenario import FIRST, SECOND, AgentBroken, Fault, StartedByHand

AGENT = "/usr/lib/ocf/resource.d/labtest/Actor"
MONITOR_INTERVAL = 1  # seconds
QUIET = 1.5  # seconds without a new operation, after which the manager has begun all that it can
PATIENCE = 300  # seconds for one round; it only ends a hang, and Pacemaker is slow beside other labs
MOST_STEPS = 30  # per round; more steps indicate a loop


class Stage:
    """One pair of nodes under a cluster manager from managers.py."""

    def __init__(self, manager):
        self.manager, self.nodes = manager, manager.lab.nodes
        self.rounds = 0
        for node in self.nodes.values():
            node.write(AGENT, pathlib.Path(HERE, "agents/Actor").read_bytes(), 0o755)
            node.write("/etc/tmpfiles.d/actor.conf", "d /run/actor\nf /run/actor/hold\n")
            node.run(["mkdir", "-p", "/run/actor"])

    def play(self, scenarios):
        """One round: the scenarios side by side, each with resources of its own. Returns {name: outcome}."""
        self.rounds += 1
        prefixes = {f"r{self.rounds}s{number}_": scenario for number, scenario in enumerate(scenarios)}
        given = [item.within(prefix) for prefix, scenario in prefixes.items() for item in scenario.given]
        then = [item.within(prefix) for prefix, scenario in prefixes.items() for item in scenario.then]
        self._enact(given, given)
        self._wait_idle()
        self._hold(True)
        self._enact(then, list({item.key(): item for item in given + then}.values()))
        steps = self._follow()
        running = self._files("running")
        self._strike()
        return {scenario.name: _outcome(prefix, steps, running) for prefix, scenario in prefixes.items()}

    def _folder(self, node):
        return pathlib.Path(f"/proc/{self.nodes[node].init()}/root/run/actor")

    def _boots(self):
        pids = {name: hypervisor.init_pid(node.settings, node.spec) for name, node in self.nodes.items()}
        return {name: pid and (pid, procs.start_time(pid)) for name, pid in pids.items()}

    def _files(self, suffix):
        """{(node, resource[, action])} of the agent's files of one kind, on the nodes that are on."""
        found = set()
        for name, boot in self._boots().items():
            try:
                files = os.listdir(f"/proc/{boot[0]}/root/run/actor") if boot else []
            except OSError:  # the node is shutting down or booting
                continue
            found |= {(name, *file.split(".")[:-1]) for file in files if file.endswith(f".{suffix}")}
        return found

    def _hold(self, wanted):
        for node in self.nodes:
            hold = self._folder(node) / "hold"
            if wanted:
                hold.touch()
            else:
                hold.unlink()

    def _enact(self, new, configuration):
        for item in new:
            if isinstance(item, Fault):
                draft = self._folder(FIRST) / "draft"  # a monitor must not read half a file
                draft.write_text(f"{item.code} {'works' if item.works else ''}\n")
                draft.rename(draft.with_name(f"{item.id}.{item.action}.fault"))
            elif isinstance(item, StartedByHand):
                (self._folder(item.node) / f"{item.id}.running").touch()
            elif isinstance(item, AgentBroken):
                self.nodes[FIRST].sh(f"install -m 644 {AGENT} /run/Actor && mount --bind /run/Actor {AGENT}")
        self.manager.configure(configuration)

    def _cue(self, operation):
        node, resource, action = operation
        pipe = self._folder(node) / f"{resource}.{action}.cue"
        handle = procs.wait_until(lambda: _open_if_read(pipe), 10, f"{pipe.name} is being read on {node}", 0.01)
        pipe.unlink()
        os.close(handle)

    def _follow(self):
        """Gives cues until the pair has come to rest. Returns the steps: sets of (node, resource, action)."""
        steps, waiting, boots, away, idle = [], set(), self._boots(), set(), False
        end = time.monotonic() + PATIENCE
        due = time.monotonic() + QUIET + MONITOR_INTERVAL
        while time.monotonic() < end and len(steps) < MOST_STEPS:
            time.sleep(0.02)
            begun = self._files("cue")
            # Read the boots after the files, so that no operation is wrongly placed before a fencing.
            fenced = {name for name, boot in self._boots().items() if name not in away and boot != boots[name]}
            if fenced:
                steps += [waiting, {(name, None, "fence") for name in fenced}]
                waiting, away, due = set(), away | fenced, time.monotonic() + QUIET
            elif begun - waiting - {step for done in steps[-2:] for step in done if step[0] in away}:
                waiting, idle, due = begun, False, time.monotonic() + QUIET
            elif time.monotonic() < due:
                continue
            elif away:
                self._bring_back(away)
                boots, away = self._boots(), set()
            elif waiting:
                steps.append(waiting)
                for operation in waiting:
                    self._cue(operation)
                waiting, due = set(), time.monotonic() + QUIET
            elif not self.manager.is_idle() or self._files("cue"):
                idle = False
            elif idle:
                return steps
            else:  # the manager may only be between two transitions
                idle, due = True, time.monotonic() + QUIET
        raise Failure(f"{self.manager.name} does not come to rest: {_outcome('', steps, self._files('running'))}\n"
                      + self.manager.report())

    def _bring_back(self, fenced):
        """Powers the fenced nodes on, once corosync has dropped them and the manager has had time to react."""
        procs.wait_until(lambda: "Total votes:      1" in self.nodes[SECOND].sh("corosync-quorumtool -s", check=False),
                         PATIENCE, f"corosync on {SECOND} is alone", 0.2)
        time.sleep(QUIET)
        for name in fenced:
            self.nodes[name].start()
            self.nodes[name].wait_booted()
        self.manager.rejoin()

    def _wait_idle(self):
        """Waits twice for the manager to be idle, because it may not have seen a change the first time."""
        for _ in range(2):
            time.sleep(0.2)
            procs.wait_until(self.manager.is_idle, PATIENCE, f"{self.manager.name} at rest", 0.2)

    def _strike(self):
        """Removes all faults and resources from the pair."""
        self._hold(False)
        for node in self.nodes.values():
            node.sh(f"rm -f /run/actor/*.fault; ! mountpoint -q {AGENT} || umount {AGENT}")
        self.manager.clean_up()
        self._wait_idle()
        self.manager.configure([])
        self._wait_idle()


def _open_if_read(pipe):
    try:
        return os.open(pipe, os.O_WRONLY | os.O_NONBLOCK)
    except OSError:
        return None


def _outcome(prefix, steps, running):
    """The outcome line for the resources with this prefix. Every fencing is included."""
    def words(node, resource, action=""):
        if resource is None:
            return f"{action} {node}"
        return f"{action} {resource.removeprefix(prefix)}@{node}".strip()

    def listed(entries):
        return ", ".join(sorted(words(*entry) for entry in entries if entry[1] is None or entry[1].startswith(prefix)))

    return f"{' > '.join(filter(None, map(listed, steps))) or 'nothing'} = {listed(running) or 'stopped'}"
