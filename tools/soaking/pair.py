# SPDX-License-Identifier: Apache-2.0
"""The two nodes of a soak with the haproxy and PostgreSQL examples: set-up, repair after a round, and evidence."""

import contextlib
import shutil
import time
from pathlib import Path

from lab import example, fencehost, procs
from lab.database import Database
from lab.lab import Lab
from lab.node import Node
from lab.settings import CLUSTER, PREFIX, VIP, LabError

from . import disk
from .software import Software

DATABASE_ADDRESS = "10.77.0.101"
FRONT_ADDRESS = "10.88.0.100"  # on an interface that can lose its carrier while corosync's link lives
PACKAGE = "/root/duet.deb"  # in the nodes
# What the passing causes take away, as scripts and a path in the nodes.
ADD_INTERFACE = ("ip link add svc0 type veth peer name switch0 && ip address add 10.88.0.1/24 dev svc0 && "
                 "ip link set svc0 up && ip link set switch0 up")
BACKEND_NAME = "backend.test"
ADD_NAME = f"echo 10.77.0.2 {BACKEND_NAME} >>/etc/hosts"
ERROR_PAGE = "/etc/haproxy/errors/503.http"
HAPROXY_CFG = "/etc/haproxy/haproxy.cfg"
_BACKEND = f"backend named\n    errorfile 503 {ERROR_PAGE}\n    server web1 {BACKEND_NAME}:80"
_HEALTHY_WITHIN = 60  # seconds
_STREAMS_WITHIN = 15
_HERE = Path(__file__).resolve().parent
_FILES = {"/usr/lib/ocf/resource.d/lab/login": (str(_HERE / "node/login"), 0o755),
          "/usr/local/sbin/soak-seize-port": (str(_HERE / "node/seize-port"), 0o755),
          "/usr/local/sbin/soak-rejoin": (str(_HERE / "node/rejoin"), 0o755)}
_AT_BOOT = ("[Unit]\nBefore=duetd.service\n[Install]\nWantedBy=multi-user.target\n"
            "[Service]\nType=oneshot\nRemainAfterExit=yes\n")
_UNITS = {
    "late": "[Unit]\nAfter=multi-user.target\n[Service]\nExecStart=sleep infinity\n",
    "soak-rejoin": _AT_BOOT + f"Environment=ip={DATABASE_ADDRESS}\nExecStart=/usr/local/sbin/soak-rejoin\n",
    "soak-front": _AT_BOOT + f"ExecStart=sh -c '{ADD_INTERFACE}'\n",
}
_LOGIN = "echo first | duet resource create login ocf:lab:login password=- --group hagroup --before VIP"
# The second address is the last member, so its client notices whenever Duet has stopped any part of the group.
_MORE_RESOURCES = f"""set -e
duet resource create late systemd:late --group hagroup
duet resource create front ocf:heartbeat:IPaddr2 ip={FRONT_ADDRESS} cidr_netmask=24 op monitor interval=30s \
    --group hagroup
{_LOGIN}"""


def holds(node: Node, address: str) -> bool:
    """Whether the node has the address."""
    return bool(node.sh(f"ip -o address show to {address}"))


class Pair:
    """Owns a lab from its construction until down()."""

    def __init__(self, lab_id: str, software: Software, two_hosts: bool = False) -> None:
        self.lab, self.software, self.two_hosts = Lab(lab_id), software, two_hosts
        self.journal = self.lab.lock()
        self.nodes: list[Node] = list(self.lab.nodes.values())
        self.database = Database(self.lab, "duet", DATABASE_ADDRESS)
        self.disks = {node.name: disk.Disk(self.lab, node) for node in self.nodes}
        self.acknowledged: list[int] = []
        self.drifts: list[tuple[Node, str]] = []  # with the script that repairs each
        self.on_both = False  # haproxy is a clone beside the group, instead of a member
        self.stateless = False  # the group has requires=nothing

    def build(self) -> None:
        """Builds the pair from scratch, replacing any existing nodes."""
        self.acknowledged, self.drifts = [], []
        files = self.software.files | _FILES | {PACKAGE: (self.software.packages.files["duet"], 0o644)}
        self.lab.up(self.journal, "database", packages=self.software.packages, files=files,
                    prepare=disk.PREPARATION, two_hosts=self.two_hosts)
        first, second = self.nodes
        for node in self.nodes:
            for name, text in _UNITS.items():
                node.write(f"/etc/systemd/system/{name}.service", text)
            node.sh("systemctl enable --now soak-front duet-webd")
            node.sh(f"{ADD_NAME} && echo '{_BACKEND}' >>{HAPROXY_CFG}")
        self._bring_online()
        if first.run(["duet", "pcsd", "status"], check=False).returncode != 0:
            first.run(["duet", "cluster", "auth", second.name, f"--token={second.sh('duet token')}"])
        example.run(first, f"{example.IN_NODE}/cluster.sh", "duet")
        first.sh(_MORE_RESOURCES)
        self.on_both = self.stateless = False
        self.database.set_up(synchronous=True)
        for node in self.nodes:
            node.sh("systemctl enable soak-rejoin duetd")
        self._wait_healthy()

    def arrange(self, on_both: bool, stateless: bool) -> None:
        """Changes the arrangement. A stateless group cannot have the resource with the secret, for its agent's sake."""
        if (on_both, stateless) == (self.on_both, self.stateless):
            return
        first = self.nodes[0]
        if self.stateless:
            first.sh(f"duet resource meta hagroup requires= && {_LOGIN} --wait=40")
        if on_both != self.on_both:
            self._create_anew(on_both)
        if stateless:
            first.sh("duet resource delete login --yes")
            first.sh("duet resource meta hagroup requires=nothing --force --wait=40")  # `late` is an unknown unit
        self.on_both, self.stateless = on_both, stateless
        self._wait_healthy()

    def _create_anew(self, on_both: bool) -> None:
        """A conversion would keep the address's agent."""
        first, second = self.nodes
        first.sh("duet resource delete hagroup --yes")
        if on_both:
            first.sh(f"duet init {CLUSTER} {second.name} --vip={VIP}/{PREFIX} --service=haproxy "
                     "--check-url=http://127.0.0.2/alive --on-both --wait=40")
        else:
            first.sh("duet resource delete haproxy-clone --yes")
            example.run(first, f"{example.IN_NODE}/cluster.sh", "duet")
        first.sh(f"{_MORE_RESOURCES} --wait=40")

    def down(self) -> None:
        """Removes the lab."""
        self.lab.down()

    def peer(self, node: Node) -> Node:
        """The other node."""
        return self.nodes[1 - self.nodes.index(node)]

    def roles(self) -> dict[str, Node]:
        """The nodes by the names that a schedule uses."""
        primary = procs.wait_until(lambda: next((node for node in self.nodes if holds(node, DATABASE_ADDRESS)), None),
                                   _HEALTHY_WITHIN, "a node has the database's address", 1)
        return {"primary": primary, "replica": self.peer(primary)}

    def move_web(self, node: Node) -> None:
        """Moves the haproxy group to `node` and waits until it runs there."""
        if not holds(node, VIP):
            node.sh(f"duet resource move hagroup {node.name} --wait=40")

    def power_on(self) -> None:
        """Starts each node that is off."""
        for host in self.lab.hosts().values():
            host.repair(self.journal)
        for node in self.nodes:
            if not node.is_on():
                node.start()

    def end_drift(self, node: Node, repair: str) -> None:
        """Undoes a drift. If the node is off, repair() undoes it later."""
        with contextlib.suppress(LabError):
            node.sh(repair)
            self.drifts.remove((node, repair))

    def repair(self) -> None:
        """Repairs the pair as an administrator would. Raises LabError if it does not become healthy."""
        self._bring_online()
        while self.drifts:
            node, repair = self.drifts.pop()
            node.sh(repair)
        for node in self.nodes:
            node.sh("systemctl reset-failed")  # corosync has a start limit
            node.sh("corosync-cmapctl -C all")  # pauses and flaps leave a warning for minutes
        self._insist("duet resource clear hagroup && duet resource clear db-clone && duet resource cleanup",
                     self.nodes[0])
        with contextlib.suppress(LabError):  # after a long loss of packets, TCP waits a minute before it sends again
            self.database.sql(self.nodes[0], "select pg_terminate_backend(pid) from pg_stat_replication where exists "
                                             "(select from pg_stat_activity where wait_event = 'SyncRep' "
                                             "and query_start < now() - interval '5s')")
        try:
            procs.wait_until(self._streams, _STREAMS_WITHIN, "the replica streams", 1)
        except LabError:  # a former primary may have log records that the new one lacks
            replica = self.roles()["replica"]
            replica.sh(f"duet node standby {replica.name} --wait=50 && rm -rf /var/lib/postgresql/*/main.old.*")
            self.database.copy_to(replica)
            replica.sh(f"duet node unstandby {replica.name}")
        self.database.wait_for_standby(self.roles()["replica"])
        self._wait_healthy()

    def _streams(self) -> bool:
        with contextlib.suppress(LabError):
            return self.database.sql(self.nodes[0], "select state from pg_stat_replication") == "streaming"
        return False

    def _insist(self, script: str, node: Node) -> None:
        """Repeats the script until it succeeds."""
        end = time.monotonic() + _HEALTHY_WITHIN
        while True:
            try:
                self.power_on()
                done = node.run(["sh", "-c", script], check=False)
                if done.returncode == 0:
                    return
                said = (done.stderr or done.stdout).strip()
            except LabError as error:
                said = str(error)
            if time.monotonic() > end:
                raise LabError(f"`{script}` on {node.name} still fails after {_HEALTHY_WITHIN} s: {said}")
            time.sleep(1)

    def _bring_online(self) -> None:
        names = " ".join(node.name for node in self.nodes)
        for node in self.nodes:
            self._insist(f"duet node unstandby --all && duet status | grep -F 'Online: [ {names} ]'", node)

    def _wait_healthy(self) -> None:
        for node in self.nodes:
            self._insist("duet status --check", node)

    def rows(self) -> list[int]:
        """The ids of all rows on the primary."""
        return [int(row) for row in self.database.sql(self.nodes[0], "select id from rows").split()]

    def statuses(self) -> str:
        """The current status and recent events of both nodes."""
        text = ""
        for node in self.nodes:
            try:
                said = node.sh("exec 2>&1; timeout 3 duet status --full && timeout 3 duet events -n 80", check=False)
            except LabError as error:
                said = str(error)
            text += f"==== {node.name}\n{said}\n"
        return text

    def keep_evidence(self, folder: Path, since: float) -> None:
        """Saves the statuses, and the journals from the wall-clock time `since` on, also of a node that is off."""
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "status-at-end.txt").write_text(self.statuses(), encoding="utf-8")
        with contextlib.suppress(FileNotFoundError):
            shutil.copy(fencehost.log_path(self.lab.settings), folder / "fence-host.log")
        for node in self.nodes:
            with contextlib.suppress(LabError):
                if not node.is_on():
                    node.start()
                    node.wait_booted()
                journal = node.sh(f"journalctl -o short-precise --since @{since:.0f}")
                (folder / f"{node.name}.journal").write_text(journal + "\n", encoding="utf-8")
