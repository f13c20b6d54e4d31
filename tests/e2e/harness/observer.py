#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Writes down what no daemon in a node can know, as events for the checkers (core/trace/trace.hpp): power, a frozen
node, the end of duetd, a store that is taken away (`cluster node remove`), and where the tutorial's address and haproxy
really are. Looks from outside, every 20 ms.

What begins is dated with the first look that saw it, what ends with the last one: so two nodes that are seen to have
something at one time really had it.
"""

import hashlib
import json
import os
import sys
import time

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__)))))
sys.path.insert(0, os.path.join(ROOT, "tools"))

from lab import hypervisor, procs, sampler  # noqa: E402  pylint: disable=wrong-import-position
from lab.settings import NODES, VIP, Settings  # noqa: E402  pylint: disable=wrong-import-position

INTERVAL = 0.02


def read(path):
    """Content of a small file; empty when it is not there."""
    try:
        with open(path, "rb", buffering=0) as file:  # a text file costs several times as much, 400 times a second
            return file.read(4096).decode()
    except OSError:
        return ""


class Observed:
    """One node: what is true of it, and since when that was last seen."""

    def __init__(self, settings, spec, out):
        self.settings, self.spec, self.out = settings, spec, out
        self.address = sampler.Watch(settings, spec, VIP)
        self.store = os.path.join(settings.node_dir(spec), "upper/var/lib/duet/store.db")
        self.outside_mark = os.path.join(settings.node_dir(spec), "outside-cluster")
        self.init, self.boot, self.manager, self.has_store = None, "", False, False
        self.seen = {}  # (kind of the end, resource): last look; power first

    def tell(self, moment, kind, **text):
        """Writes one event."""
        event = {"t": moment, "kind": kind, "node": self.spec.nodeid, "boot": self.boot, **text}
        print(json.dumps({key: value for key, value in event.items() if value}), file=self.out)

    def hold(self, begin, end, true, resource=None):
        """Notes whether something is true now."""
        moment = time.clock_gettime(time.CLOCK_BOOTTIME)
        if true():
            if (end, resource) not in self.seen:
                self.tell(moment, begin, resource=resource)
            self.seen[end, resource] = moment
        elif (end, resource) in self.seen:
            self.tell(self.seen.pop((end, resource)), end, resource=resource)

    def look(self):
        """One look at everything."""
        if self.init and procs.start_time(self.init[0]) != self.init[1]:
            for end, resource in reversed(list(self.seen)):
                self.tell(self.seen[end, resource], end, resource=resource)
            self.seen, self.init, self.manager = {}, None, False
        if not self.init and not self.find():
            return
        self.hold("boot", "power_off", lambda: procs.container_can_run(self.init[0]))
        self.hold("pause", "resume", self.is_frozen)
        self.hold("truth_up", "truth_down", lambda: self.address.look() == "1", "VIP")
        self.hold("truth_up", "truth_down", lambda: not self.is_outside() and self.runs("haproxy"), "haproxy")
        manager = self.runs("duetd")
        # At a power cut the node's files go out of sight with its first process, a moment before duetd is killed.
        if not manager and not os.path.exists(f"/proc/{self.init[0]}/root/sys"):
            return
        if self.manager and not manager:  # the next one tells of its beginning itself
            self.tell(time.clock_gettime(time.CLOCK_BOOTTIME), "proc_exit", process="duetd")
        self.manager = manager
        has_store = os.path.exists(self.store)
        if self.has_store and not has_store:
            self.tell(time.clock_gettime(time.CLOCK_BOOTTIME), "store_load", damaged="taken away")
        self.has_store = has_store

    def find(self):
        """Whether the node runs. libvirt forgets the process of a container while it still ends: we do not."""
        pid = hypervisor.init_pid(self.settings, self.spec)
        began = pid and procs.start_time(pid)
        if not began:
            return False
        self.init = pid, began
        kernel = read("/proc/sys/kernel/random/boot_id")
        self.boot = hashlib.sha256(f"{kernel}{self.spec.machine_id}\n{began}".encode()).hexdigest()
        return True

    def is_outside(self):
        """A reinstalled machine (replacement.py) runs its package's haproxy, and is a node only once duetd starts."""
        if os.path.exists(self.outside_mark) and self.runs("duetd"):
            os.unlink(self.outside_mark)
        return os.path.exists(self.outside_mark)

    def is_frozen(self):
        """Whether the hypervisor has frozen the node."""
        groups = dict(line.split(":", 2)[1:] for line in read(f"/proc/{self.init[0]}/cgroup").splitlines())
        if "freezer" in groups:
            return "FROZEN" in read(f"/sys/fs/cgroup/freezer{groups['freezer']}/freezer.state")
        return "frozen 1" in read(f"/sys/fs/cgroup{groups.get('', '')}/cgroup.events")

    def runs(self, unit):
        """Whether the unit has a process."""
        group = f"/proc/{self.init[0]}/root/sys/fs/cgroup/system.slice/{unit}.service"
        return "populated 1" in read(f"{group}/cgroup.events")


def main():
    """observer.py LAB FILE"""
    settings = Settings(sys.argv[1])
    os.nice(-10)
    with open(sys.argv[2], "w", encoding="ascii", buffering=1) as out:
        nodes = [Observed(settings, spec, out) for spec in NODES]
        while True:
            for node in nodes:
                node.look()
            time.sleep(INTERVAL)


if __name__ == "__main__":
    main()
