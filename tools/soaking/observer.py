# SPDX-License-Identifier: Apache-2.0
"""Fills the record of a round: clients on the lab's host, and a sampler that executes nothing in the nodes."""

import contextlib
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Callable, Iterator

from lab import fencehost, hypervisor, network, procs, sql_client
from lab.node import Node
from lab.sampler import Tail, Watch
from lab.settings import VIP, LabError, node_spec

from . import accounts
from .judges import UNSERVED_AT_OK
from .pair import DATABASE_ADDRESS, FRONT_ADDRESS, Pair
from .record import Account, Answer, Event, Record, Span

_SAMPLE_EVERY = 0.05  # seconds
_STALL = 1.0  # a sleeping thread that wakes this many seconds late indicates a stall
_TIMED_OUT = 124  # exit status of timeout(1)
_ADDRESSES = {socket.inet_aton(address): address for address in (VIP, DATABASE_ADDRESS, FRONT_ADDRESS)}
# Without a replica, commits would block and use up all connections, so this statement then writes nothing and gives 0.
_WRITE = """with written as (insert into rows select {row}
where exists (select from pg_stat_replication where sync_state = 'sync')
and not exists (select from pg_stat_activity where wait_event = 'SyncRep') returning id) select count(*) from written"""


def exclusive(on_both: bool) -> list[str]:
    """What only one node may have in the arrangement."""
    return [*_ADDRESSES.values(), "the primary", *([] if on_both else ["haproxy"])]


class _Inside:
    """What the kernel shows of one node."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self.watch = Watch(node.settings, node.spec, VIP)
        self.init: int | None = node.init()
        root = Path(f"/proc/{self.init}/root")
        self.data = next(root.glob("var/lib/postgresql/*/main")).relative_to(root)

    def read(self, path: str) -> str | None:
        """The first line of a file of the node."""
        try:
            with open(f"/proc/{self.init}/root/{path}", "rb", buffering=0) as file:
                return file.read(64).partition(b"\n")[0].decode(errors="replace")
        except OSError:
            return None

    def has_ended(self) -> bool:
        """True once for each boot. An init that is exiting has no root, though it may wait for its children."""
        if self.init is not None and self.read("etc/hostname") is not None:
            return False
        ended, self.init = self.init is not None, hypervisor.init_pid(self.node.settings, self.node.spec)
        if self.read("etc/hostname") != self.node.name:
            self.init = None
        self.watch.close()
        return ended

    def active(self) -> set[str]:
        """Which of the addresses and services that only one node may have are active on this node."""
        found: set[str] = set()
        if self.init is None:
            return found
        if self.watch.socket is None:
            self.watch.open()
        if self.watch.socket is not None:
            found = {_ADDRESSES[packed] for packed in self.watch.addresses() if packed in _ADDRESSES}
        if self.read("sys/fs/cgroup/system.slice/haproxy.service/cgroup.events") == "populated 1":
            found.add("haproxy")
        postmaster = self.read(f"{self.data}/postmaster.pid")
        if self.read(f"{self.data}/standby.signal") is None and self.read(f"proc/{postmaster}/comm") == "postgres":
            found.add("the primary")
        return found


class Observer:
    """Observes during `with observer.running()`."""

    def __init__(self, pair: Pair) -> None:
        self.pair = pair
        self.record = Record(acknowledged=pair.acknowledged)
        self._began, self._began_on_wall = time.monotonic(), time.time()  # the nodes have this machine's clock
        self._over = threading.Event()
        self._troubles: dict[str, float] = {}  # the start time of each ongoing outage or second copy
        self._served: dict[str, float] = {}  # by service: when its last successful request began
        self._woke = 0.0

    def now(self) -> float:
        """The seconds since the record began."""
        return round(time.monotonic() - self._began, 3)

    def troubled_for(self) -> float:
        """The age of the oldest ongoing outage or second copy, or 0."""
        now = self.now()
        return now - min(self._troubles.copy().values(), default=now)

    def ask(self, node: Node, command: str, seconds: int) -> Answer:
        """Runs a shell command in the node. Raises LabError if the node is off."""
        begin = self.now()
        done = node.run(["timeout", "-k", "1", str(seconds), "sh", "-c", command], check=False, timeout=seconds + 10)
        return Answer(node.name, command, begin, self.now(), None if done.returncode == _TIMED_OUT else done.returncode,
                      (done.stderr or done.stdout).strip()[:400])

    def take_account(self, node: Node, seconds: int) -> None:
        """Records the outages that the node reports. Raises LabError if it does not answer."""
        begin = self.now()
        text = node.sh(f"timeout -k 1 {seconds} {accounts.COMMAND}", timeout=seconds + 10)
        self.record.accounts.append(Account(node.name, begin, self.now(), *accounts.read(text, self._began_on_wall)))

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        """An error of one of the threads is raised at the end: a record with gaps must not pass."""
        insides = [_Inside(node) for node in self.pair.nodes]
        log = Tail(fencehost.log_path(self.pair.lab.settings))
        jobs: list[tuple[Callable[[], None], float]] = [
            (partial(self._sample, insides, log), _SAMPLE_EVERY), (self._notice_stall, 0.1), (self._fetch, 0.25),
            (self._write, 0.5), *((partial(self._question, node), 1.0) for node in self.pair.nodes)]
        with log.file, ThreadPoolExecutor(len(jobs)) as pool:
            threads = [pool.submit(self._repeat, *job) for job in jobs]
            try:
                yield
            finally:
                self._over.set()
        for inside in insides:
            inside.watch.close()
        for thread in threads:
            thread.result()

    def _repeat(self, job: Callable[[], None], interval: float) -> None:
        with network.entered(f"/run/netns/{self.pair.lab.settings.netns}"):
            while not self._over.wait(interval):
                job()

    def _note(self, table: dict[str, list[Span]], name: str, at: float, wrong: bool) -> None:
        if not wrong:
            self._troubles.pop(name, None)
        elif name in self._troubles:
            table[name][-1] = Span(self._troubles[name], at)
        else:
            self._troubles[name] = at
            table.setdefault(name, []).append(Span(at, at))

    def _note_request(self, service: str, at: float, served: bool) -> None:
        """The outage lies somewhere in its gap. A busy machine widens the gap, and so the allowance of the judges."""
        gaps = self.record.gaps.setdefault(service, [])
        if service in self._troubles:
            gaps[-1] = Span(gaps[-1].begin, self.now())
        elif not served:
            gaps.append(Span(self._served.get(service, 0.0), self.now()))
        if served:
            self._served[service] = at
        self._note(self.record.outages, service, at, not served)

    def _notice_stall(self) -> None:
        before, self._woke = self._woke, self.now()
        if self._woke - before > _STALL:
            self.record.stalls.append(Span(before, self._woke))

    def _sample(self, insides: list[_Inside], log: Tail) -> None:
        at = self.now()
        for line in log.lines():
            if domain := fencehost.switched_off(line):
                self.record.fenced.append(Event(node_spec(domain).name, at))
        for inside in insides:
            if inside.has_ended():
                self.record.went_down.append(Event(inside.node.name, at))
                self.pair.disks[inside.node.name].thaw()
        active = [inside.active() for inside in insides]
        watched = exclusive(self.pair.on_both)
        both = active[0].intersection(active[1], watched)
        if both:  # a resource may have moved between the two samples, or its node may just have lost power
            alive = all(inside.init and procs.container_can_run(inside.init) for inside in insides)
            both &= insides[0].active() if alive else set()
        for what in watched:
            self._note(self.record.doubles, what, at, what in both)
        reachable = any(FRONT_ADDRESS in found and inside.read("sys/class/net/svc0/carrier") == "1"
                        for inside, found in zip(insides, active))
        self._note_request("front", at, reachable)

    def _fetch(self) -> None:
        at, answer = self.now(), b""
        with contextlib.suppress(OSError), socket.create_connection((VIP, 80), timeout=1) as line:
            line.sendall(b"GET / HTTP/1.1\r\nHost: soak\r\nConnection: close\r\n\r\n")
            answer = line.makefile("rb").read()
        self._note_request("web", at, answer.startswith(b"HTTP/1.1 200"))

    def _write(self) -> None:
        at, row = self.now(), time.monotonic_ns() // 1000
        written = sql_client.query(DATABASE_ADDRESS, _WRITE.format(row=row))
        if written == "1":
            self.record.acknowledged.append(row)
        self._note_request("database", at, written is not None)

    def _question(self, node: Node) -> None:
        """Asks the node only when "OK" or "restored" could be wrong, because each query starts processes."""
        if self.troubled_for() >= UNSERVED_AT_OK:
            with contextlib.suppress(LabError):
                self.record.health.append(self.ask(node, "duet status --check", 3))
                self.take_account(node, 3)
