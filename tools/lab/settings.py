# SPDX-License-Identifier: Apache-2.0
"""Names, addresses and folders of one lab. All labs have the same addresses, each in its own network namespace."""

import copy
import os
import re
from dataclasses import dataclass

BRIDGE = "br0"
BRIDGE_MAC = "52:54:00:77:00:fe"  # pinned, or each container start may change it (stale ARP entries in the nodes)
HOST_IP = "10.77.0.1"
BACKENDS = {"web1": "10.77.0.2", "web2": "10.77.0.3"}
VIP = "10.77.0.100"
PREFIX = 24
CLUSTER = "TestCluster"

CACHE = "/var/cache/duet-lab"
RUN = "/run/duet-lab"
DATA = "/var/lib/duet-lab"


@dataclass(frozen=True)
class NodeSpec:
    """One node: its host name, its libvirt domain, its address and its corosync node id."""
    name: str
    domain: str
    address: str
    nodeid: int
    machine_id: str
    host: str  # in a lab with two hosts
    host_address: str


NODES = (
    NodeSpec("server1", "Node1", "10.77.0.11", 1, "d0e70000000000000000000000000011", "hv1", "10.77.0.21"),
    NodeSpec("server4", "Node4", "10.77.0.14", 2, "d0e70000000000000000000000000014", "hv4", "10.77.0.24"),
)


def as_root(command: str) -> str:
    """The command as this user must type it. Root's own shell needs no sudo, and its machine may have none."""
    return command if os.geteuid() == 0 and "SUDO_USER" not in os.environ else f"sudo {command}"


class LabError(Exception):
    """A step of the lab failed; the text is for the person who called it."""


class Settings:
    """Where one lab keeps its things. The id appears in every name that other labs can see.

    vm: its nodes are virtual machines with a kernel of their own, not containers."""

    def __init__(self, lab_id, vm=False):
        if not re.fullmatch(r"[a-z][a-z0-9]{0,11}", lab_id):
            raise LabError(f"lab id '{lab_id}': a small letter, then at most 11 small letters or digits")
        self.id = lab_id
        self.netns = f"duet-{lab_id}"
        self.cgroup = f"duet-{lab_id}"  # libvirt calls it /duet-ID and writes duet-ID.partition on disk
        self.run = os.path.join(RUN, lab_id)
        self.data = os.path.join(DATA, lab_id)
        self.vm = vm
        self.driver = "qemu" if vm else "lxc"
        self.logs = os.path.join(self.data, "logs")
        self.two_hosts_mark = os.path.join(self.run, "two-hosts")  # a file, so that every process of the lab knows
        # What follows is of one host. The lab is its own host unless it has two; see host_of().
        self.host_name = ""
        self.specs = NODES
        self.addresses = (HOST_IP, *BACKENDS.values())
        self.bridge_mac = BRIDGE_MAC
        self._place_host(self.run, self.data)

    def _place_host(self, run, data):
        self.host_run, self.host_data = run, data
        self.libvirt_run = os.path.join(run, "libvirt")
        self.uri = f"{self.driver}+unix:///system?socket={self.libvirt_run}/libvirt-sock"
        self.power_cut_mark = os.path.join(run, "power-cut")

    def has_two_hosts(self):
        """Of the lab that is up."""
        return os.path.exists(self.two_hosts_mark)

    def host_of(self, spec):
        """The settings of the host that runs this node."""
        if self.host_name or not self.has_two_hosts():
            return self
        host = copy.copy(self)
        host.host_name, host.specs, host.addresses = spec.host, (spec,), (spec.host_address,)
        host.netns = f"{self.netns}-{spec.host}"
        host.bridge_mac = BRIDGE_MAC[:-2] + f"f{spec.nodeid}"
        host._place_host(os.path.join(self.run, spec.host), os.path.join(self.data, spec.host))
        return host

    def hosts(self):
        """The settings of each host."""
        return list(dict.fromkeys(self.host_of(spec) for spec in self.specs))

    def process(self, what):
        """The journal's name for a process of this host."""
        return f"{what}-{self.host_name}" if self.host_name else what

    def node_dir(self, spec):
        """Upper and work directory of the node's overlay, and its mount point."""
        return os.path.join(self.data, "nodes", spec.domain)


def node_spec(name):
    """The node with this host name or domain name."""
    for spec in NODES:
        if name in (spec.name, spec.domain):
            return spec
    raise LabError(f"no node '{name}'; there are: {', '.join(s.name for s in NODES)}")
