#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Makes of what two virtual machines have traced files for the checkers, and adds when one of them went off.

Each machine has a clock of its own. But both append to one file of the host, and a write returns when it is there: its
lines are in the order in which things happened. They get the host's time at which they are read.
"""

import json
import os
import pathlib
import subprocess
import sys
import threading
import time

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__)))))
sys.path.insert(0, os.path.join(ROOT, "tools"))

from lab import hypervisor, machine, procs, sampler  # noqa: E402  pylint: disable=wrong-import-position
from lab.settings import NODES, Settings  # noqa: E402  pylint: disable=wrong-import-position

INTERVAL = 0.01


def now():
    """The clock of all traces."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def write(prefix, event):
    """A file for each node: a line without a boot belongs to the next one of its file. duet-execd knows no node."""
    with open(f"{prefix}-{event.get('node', 0)}", "a", encoding="ascii") as out:
        print(json.dumps(event), file=out)


class Dates:
    """The host's time for each line. The lines of one step of duetd keep a common time, by which S1b tells which
    message a refusal is about."""

    def __init__(self):
        self.steps = {}  # by node: the time of its last line on the machine, and on the host

    def of(self, event):
        """The time at which the first line of the event's step was read."""
        node = event.get("node")
        if node not in self.steps or self.steps[node][0] != event["t"]:
            self.steps[node] = event["t"], now()
        return self.steps[node][1]


class Power:
    """The QEMU of one machine. A kernel that has crashed counts as running until that one has ended."""

    def __init__(self, settings, spec):
        self.spec, self.settings = spec, settings
        self.process, self.boot, self.seen = None, None, 0.0

    def hear(self, event):
        """Only the machine knows the name of its boot."""
        if event.get("node") == self.spec.nodeid:
            self.boot = event.get("boot") or self.boot

    def is_over(self):
        """Whether it has ended since the last look."""
        moment = now()
        if self.process and procs.start_time(self.process[0]) != self.process[1]:
            self.process = None
            return True
        self.seen = moment
        if not self.process:
            pid = hypervisor.domain_pid(self.settings, self.spec)
            began = pid and procs.start_time(pid)
            self.process = (pid, began) if began else None
        return False

    def end(self):
        """The events of its end, dated with the last look that saw it."""
        boot, self.boot = self.boot, None
        return [{"t": self.seen, "kind": "power_off", "node": self.spec.nodeid, "boot": boot}] if boot else []


def follow_resets(host, path):
    """libvirt tells of each reset of a machine, which its QEMU outlasts. A host may be without power for a while."""
    while True:
        with open(path, "a", encoding="ascii") as out:
            subprocess.run(["setpriv", "--pdeathsig=KILL", "stdbuf", "-oL", "virsh", "-q", "-c", host.uri, "event",
                            "--event", "reboot", "--loop"], stdout=out, stderr=subprocess.DEVNULL, check=False)
        time.sleep(1)


def main():
    """scribe.py LAB PREFIX"""
    settings, prefix = Settings(sys.argv[1], True), sys.argv[2]
    os.nice(-10)
    traced = sampler.Tail(machine.trace_path(settings), whole=True)
    dates = Dates()
    machines = [Power(settings, spec) for spec in NODES]
    path = pathlib.Path(settings.logs, "resets")
    path.touch()
    resets = sampler.Tail(path, whole=True)
    for host in settings.hosts():
        threading.Thread(target=follow_resets, args=(host, path), daemon=True).start()
    while True:
        reset = "".join(resets.lines())
        ended = [power for power in machines if power.is_over() or f"'{power.spec.domain}'" in reset]
        for event in map(json.loads, traced.lines()):
            write(prefix, {**event, "t": dates.of(event)})
            for power in machines:
                power.hear(event)
        for event in (event for power in ended for event in power.end()):
            write(prefix, event)
        time.sleep(INTERVAL)


if __name__ == "__main__":
    main()
