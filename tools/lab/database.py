# SPDX-License-Identifier: Apache-2.0
"""examples/postgresql-pair in a lab, under Duet or Pacemaker, and a client that writes to it."""

import os
import subprocess
import time

from . import example, network, procs, timing
from .lab import Lab
from .node import Node
from .settings import VIP

_CLIENT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "sql_client.py")
_INTERRUPTION = 0.25  # seconds between two acknowledged rows; the client waits 0.2 s for a connection
AGENTS_PATH = "PATH=/usr/libexec/duet/tools:$PATH"  # where there is no such directory, Pacemaker's programs answer


class Database:
    """`tool` is "duet" or "pcs"; `address` is the floating address of the primary."""

    def __init__(self, lab: Lab, tool: str, address: str = VIP) -> None:
        self.lab, self.tool, self.address = lab, tool, address

    def set_up(self, synchronous: bool) -> None:
        """Follows the example's page in a cluster that has a fence device; server1 is the primary."""
        first, second = self.lab.nodes.values()
        for node in (first, second):
            example.run(node, f"{example.DATABASE_IN_NODE}/prepare.sh", self.tool, own=node.spec.address,
                        ip=self.address)
        example.run(first, f"{example.DATABASE_IN_NODE}/cluster.sh", self.tool, other=second.name, ip=self.address)
        self.sql(first, "create table rows (id bigint)")
        self.copy_to(second)
        if synchronous:
            for node in (first, second):
                node.sh("echo \"synchronous_standby_names = '*'\" >>$(echo /etc/postgresql/*/main/conf.d)/ha.conf")
            self.sql(first, "select pg_reload_conf()")
        second.run([self.tool, "node", "unstandby", second.name])
        self.wait_for_standby(second)

    def copy_to(self, node: Node) -> None:
        """Replaces the node's data by that of the primary."""
        example.run(node, f"{example.DATABASE_IN_NODE}/copy.sh", self.tool, ip=self.address)

    def sql(self, node: Node, text: str) -> str:
        """Runs a statement on the primary from a client on `node`, and returns the output."""
        return str(node.run(["psql", "-h", self.address, "-U", "postgres", "-Atc", text], timeout=20).stdout).strip()

    def wait_for_standby(self, node: Node) -> None:
        """Waits until the node streams from the primary and has the promotion score to take over."""
        script = (f"{AGENTS_PATH} crm_attribute -N {node.name} -l forever -n master-db -G -q; "
                  f"psql -h {self.address} -U postgres -Atc 'select application_name from pg_stat_replication'")
        procs.wait_until(lambda: node.sh(script, check=False).split() == ["1000", node.name], 90,
                         f"{node.name} can take over", 0.5)

    @staticmethod
    def kill_postmaster(node: Node) -> None:
        """Kills PostgreSQL's main process with SIGKILL."""
        node.sh("kill -9 $(head -1 /var/lib/postgresql/*/main/postmaster.pid)")


class Writer:
    """Writes through the floating address during a `with` block. Results can be read during and after the block.
    A `patient` one is for a database that nothing happens to: it gives up a slow write only where times are judged."""

    def __init__(self, lab: Lab, watch_roles: bool = False, patient: bool = False) -> None:
        self.path = os.path.join(lab.settings.data, "sql-client")
        nodes = [node.spec.address for node in lab.nodes.values()] if watch_roles else []
        patience, first_row = timing.timeout(0) if patient else 0, int(time.time() * 1000)
        argv = network.inside(lab.settings, ["/usr/bin/python3", _CLIENT, str(patience), VIP, str(first_row), *nodes])
        with open(self.path, "wb") as out:
            # pylint: disable-next=consider-using-with
            self.client = subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=out)

    def __enter__(self) -> "Writer":
        procs.wait_until(lambda: len(self.acknowledged()) > 10, timing.timeout(20), "the first rows are acknowledged",
                         0.1)
        return self

    def __exit__(self, *_: object) -> None:
        self.client.communicate(timeout=timing.timeout(20))

    def _lines(self) -> list[list[str]]:
        # Iterating over a file that grows can yield the end of a line as a line of its own.
        with open(self.path, encoding="ascii") as output:
            return [line.split() for line in output.read().split("\n")[:-1]]

    def acknowledged(self) -> dict[int, float]:
        """When each row was acknowledged."""
        return {int(row): float(moment) for row, moment in self._lines() if row != "two"}

    def wait_for_rows(self) -> None:
        """Waits until 50 further rows are acknowledged, which takes the client at least a second."""
        goal = len(self.acknowledged()) + 50
        procs.wait_until(lambda: len(self.acknowledged()) >= goal, timing.timeout(5), "writes go on", 0.2)

    def saw_two_primaries(self) -> bool:
        """Whether both nodes were ever seen as primaries at the same time. Needs `watch_roles`."""
        return any(word == "two" for word, _ in self._lines())

    def _interruptions(self) -> list[tuple[float, float]]:
        times = list(self.acknowledged().values())
        return [(begin, end) for begin, end in zip(times, times[1:]) if end - begin > _INTERRUPTION]

    def gap(self) -> float:
        """The sum of all interruptions: PAF serves for a moment in the middle of a recovery."""
        return sum(end - begin for begin, end in self._interruptions())

    def wait_recovered(self, calm: float = 6) -> float:
        """Waits until writes were interrupted and have then run for `calm` seconds; returns when they resumed."""
        def resumed() -> float | None:
            ends = [end for _, end in self._interruptions()]
            return ends[-1] if ends and max(self.acknowledged().values()) > ends[-1] + calm else None
        return float(procs.wait_until(resumed, 120, "writes go on", 0.5))
