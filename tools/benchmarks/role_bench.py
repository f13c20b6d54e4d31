# SPDX-License-Identifier: Apache-2.0
"""The figures of clones for tools/bench: PostgreSQL with PAF, haproxy on both nodes, and the programs of agents."""

import statistics
import time
from typing import Callable

from lab import example
from lab.database import AGENTS_PATH, Database, Writer
from lab.journal import Journal
from lab.node import Node

from .bench import ADDRESS, Bench

_MONITOR = 15  # seconds; the interval of the example's monitor of the primary
_CALLS = ("crm_node -n", "crm_node --partition", "crm_resource --resource db --meta --get-parameter notify",
          "crm_master -r db --lifetime forever --quiet --get-value", "crm_attribute -l reboot -n measured -v $n",
          "attrd_updater --private --name hidden --update $n", "attrd_updater --name hidden --query")
_PERMANENT_WRITE = "crm_attribute -l forever -n kept -v $n"


def _call_time(node: Node, call: str, turns: int = 21) -> float:
    """The median duration of `call` in milliseconds, including process startup."""
    script = (f"{AGENTS_PATH}; for n in $(seq {turns}); do s=$EPOCHREALTIME; {call} >/dev/null || exit 1; "
              "echo $s $EPOCHREALTIME; done")
    lines = node.run(["bash", "-c", script], timeout=60).stdout.splitlines()
    return statistics.median(1000 * (float(end) - float(begin)) for begin, end in map(str.split, lines))


def _outage(bench: Bench, what: str, harm: Callable[[], object]) -> float:
    """Injects the fault `harm` and records the write gap; returns the time at which writes resumed."""
    with Writer(bench.lab) as writer:
        harm()
        resumed = writer.wait_recovered()
    bench.note(f"PostgreSQL, {what}: write gap", writer.gap())
    return resumed


def _database_round(bench: Bench, database: Database, phase: float) -> None:
    """server1 is the primary before and after. The postmaster is killed `phase` seconds after a monitor."""
    first, second = bench.lab.nodes.values()
    promoted = _outage(bench, "switchover",
                       lambda: bench.tool(first.name, "resource", "move", "db-clone", second.name, "--promoted"))
    database.wait_for_standby(first)

    def kill() -> None:
        time.sleep((promoted + phase - time.time()) % _MONITOR)
        database.kill_postmaster(second)
    _outage(bench, "killed postmaster", kill)
    bench.tool(first.name, "resource", "cleanup")
    time.sleep(3)
    database.wait_for_standby(first)
    _outage(bench, "power cut", second.crash)
    if not second.is_on():
        second.start()
    second.wait_booted()
    database.copy_to(second)
    second.run(["systemctl", "start", "duetd" if bench.pair.tool == "duet" else "pacemaker"], timeout=60)
    database.wait_for_standby(second)


def postgresql(bench: Bench, journal: Journal, build_dir: str, rounds: int) -> None:
    """Measures examples/postgresql-pair with asynchronous replication. Duet uses host notices, as in the demo."""
    bench.pair.up(journal, build_dir, database=True)
    if bench.pair.name == "duet":
        bench.tool("server1", "stonith", "update", "vmfence", "notice=yes")
    database = Database(bench.lab, bench.pair.tool)
    database.set_up(synchronous=False)
    node = bench.lab.node("server1")
    for call in _CALLS:
        bench.note("a call by an agent, each kind, ms", _call_time(node, call))
    bench.note("an agent writes a permanent attribute, ms", _call_time(node, _PERMANENT_WRITE))
    for number in range(rounds):
        _database_round(bench, database, (number + 0.5) * _MONITOR / rounds)


def _clone_rounds(bench: Bench, rounds: int, agent: str) -> None:
    for _ in range(rounds):
        bench.standby(f"haproxy as a clone, standby{agent}")
        with bench.host_notices():
            bench.node_lost(f"haproxy as a clone, power cut{agent}", Node.crash)


def clone(bench: Bench, journal: Journal, build_dir: str, rounds: int) -> None:
    """Measures examples/haproxy-pair/clone.sh, for Duet also with its own agent for the address."""
    bench.pair.up(journal, build_dir)
    example.run(bench.settled(), f"{example.IN_NODE}/clone.sh", bench.pair.tool)
    _clone_rounds(bench, rounds, "")
    if bench.pair.name == "duet":
        for words in (("resource", "delete", "VIP", "--yes"),
                      ("resource", "create", "VIP", "ocf:duet:IPaddr2", *ADDRESS[2:]),
                      ("constraint", "colocation", "add", "VIP", "with", "haproxy-clone"),
                      ("constraint", "order", "haproxy-clone", "then", "VIP")):
            bench.tool("server1", *words)
        _clone_rounds(bench, rounds, ", with ocf:duet:IPaddr2")


KINDS = {"postgresql": postgresql, "clone": clone}
