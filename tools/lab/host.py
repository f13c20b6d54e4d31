# SPDX-License-Identifier: Apache-2.0
"""One host of a lab with two: a network namespace with a bridge, libvirtd, the fence daemon and one node.

    lab's bridge (clients, back ends, management controllers)
       |- port hv1 -- bridge of hv1 -- server1
       `- port hv4 -- bridge of hv4 -- server4
"""

import contextlib
import os
import signal
from collections.abc import Iterator

from . import fencehost, hypervisor, network, procs
from .journal import Journal
from .node import Node
from .settings import LabError


class Host:
    """A handle to one host. It holds no state, so any process may create one."""

    def __init__(self, node: Node) -> None:
        self.node, self.lab, self.settings = node, node.settings, node.host
        self.name: str = node.spec.host

    def create(self, journal: Journal) -> None:
        """Creates the host's network and connects it to the lab's bridge."""
        network.create(self.settings, journal)
        network.add_uplink(self.lab, self.settings, self.name)

    def keep_mounts(self, journal: Journal) -> None:
        """Keeps libvirtd's mount namespace alive: it holds the node's root, which must outlast a power cut."""
        command = ["nsenter", f"--mount=/proc/{hypervisor.mounts_pid(self.settings, journal)}/ns/mnt", "-W/",
                   "sleep", "infinity"]
        holder = procs.spawn(command, os.devnull)
        journal.add_process(holder.pid, self.settings.process("mounts"))
        procs.wait_until(lambda: procs.comm(holder.pid) == "sleep", 60, f"the mounts of {self.name}")

    def is_on(self) -> bool:
        """Whether the host has power."""
        return not os.path.exists(self.settings.power_cut_mark)

    def unplug(self) -> None:
        """Pulls the host's cable. The host and its node keep running, and reach only each other."""
        network.set_port(self.lab, self.name, False)

    def plug(self) -> None:
        """Reconnects the host's cable. The link stays down if the host has no power."""
        if self.is_on():
            network.set_port(self.lab, self.name, True)

    @contextlib.contextmanager
    def unplugged(self) -> Iterator[None]:
        """Disconnects the host during the block."""
        self.unplug()
        try:
            yield
        finally:
            self.plug()

    def cut_power(self) -> None:
        """Cuts the host's power. The link goes down first, so that no notice or closed connection reveals the cut."""
        if not self.is_on():
            raise LabError(f"{self.name} is off already")
        self.unplug()
        if self.node.power() == "paused":
            self.node.thaw()  # SIGKILL does not end a frozen process
        with contextlib.suppress(LabError):  # the node may be off already
            self.node.cut_power()
        while pids := network.pids_in(self.settings.netns):
            for pid in [*(child for parent in pids for child in procs.children(parent)), *pids]:
                procs.kill(pid, procs.start_time(pid), signal.SIGKILL)
        with open(self.settings.power_cut_mark, "w", encoding="ascii"):
            pass

    def power_on(self, journal: Journal) -> None:
        """Boots the host, which starts its node."""
        if self.is_on():
            raise LabError(f"{self.name} is on already")
        hypervisor.restart_daemon(self.settings, journal)
        os.unlink(self.settings.power_cut_mark)
        fencehost.start(self.settings, journal)
        self.plug()
        self.node.start()

    def repair(self, journal: Journal) -> None:
        """Restores the host's power and link."""
        if not self.is_on():
            self.power_on(journal)
        self.plug()
