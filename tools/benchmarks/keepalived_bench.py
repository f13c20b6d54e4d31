# SPDX-License-Identifier: Apache-2.0
"""The same address and haproxy under Debian's keepalived, which moves the address without fencing."""

import time
from collections.abc import Callable

from lab import example, procs
from lab.journal import Journal
from lab.lab import Lab
from lab.node import Node
from lab.settings import PREFIX, VIP
from lab.watch import Watch

from .bench import Bench

# The usual configuration: VRRP version 2, an advertisement every second, priorities 101 and 100.
CONF = """vrrp_instance web {{
    state BACKUP
    nopreempt
    interface eth0
    virtual_router_id 51
    priority {priority}
    advert_int {interval}
    virtual_ipaddress {{
        {address}
    }}
{instance}}}
"""


class KeepalivedPair:
    """haproxy runs on both nodes all the time, as is usual with keepalived."""

    name = tool = "keepalived"
    only = ("power_cut", "cable_pulled", "frozen", "waiting_clients")
    interval: float = 1  # seconds between advertisements
    version = ""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab

    def up(self, journal: Journal, _build_dir: str, instance: str = "", two_hosts: bool = False) -> None:
        """Starts a new lab with keepalived and no cluster manager. `instance`: more lines for the VRRP instance."""
        self.lab.up(journal, "keepalived", None, cluster=False, files=example.files(), two_hosts=two_hosts)
        for priority, node in zip((101, 100), self.lab.nodes.values()):
            node.write("/etc/keepalived/keepalived.conf",
                       CONF.format(priority=priority, address=f"{VIP}/{PREFIX}", interval=self.interval,
                                   instance=self.version + instance))
            node.run(["systemctl", "enable", "--now", "haproxy", "keepalived"])


class FastKeepalivedPair(KeepalivedPair):
    """keepalived with the tolerance of `token=fast`, which survives a stall of about 0.8 s.

    The backup takes over 3.6 intervals after the last advertisement, so a stall of 2.6 intervals is always survived.
    """

    name = "keepalived-fast"
    interval = 0.3
    version = "    version 3\n"  # version 2 has only whole seconds


class KeepalivedBench(Bench):
    """Measures the loss of a node without fencing."""

    def settled(self, timeout: float = 90) -> Node:
        """Returns the only serving node, after giving a freshly booted node time to claim the address."""
        def sole() -> Node | None:
            serving = list(filter(self.serves, self.lab.nodes.values()))
            return serving[0] if len(serving) == 1 else None
        time.sleep(5)
        node: Node = procs.wait_until(sole, timeout, "settled", 0.3)
        return node

    def node_lost(self, what: str, harm: Callable[[Node], object]) -> None:
        """The lost node may keep the address, so exclusiveness is not checked. It is rebooted afterwards."""
        node = self.settled()
        with Watch(self.lab) as watch:
            began = time.time()
            harm(node)
            procs.wait_until(lambda: self._served_since(began), 90, "served again", 0.2)
            seen = watch.stop(1.5)
        self.note(what, seen.gap())
        node.destroy()
        self.bring_back(node)
