# SPDX-License-Identifier: Apache-2.0
"""The loss of the active node where each node has a host of its own, which stays up."""

import json
import os

from lab import fencehost, procs
from lab.journal import Journal
from lab.lab import Lab
from lab.node import Node
from lab.settings import LabError

from .bench import Bench

FAULTS = {"power cut": Node.crash, "cable pulled": Node.unplug, "frozen": Node.freeze}
DELAY = "5s"  # Duet's default


def give_each_host_a_key(bench: Bench, journal: Journal) -> None:
    """The original agent believes the first host that calls back, so each host needs a key and a device of its own."""
    for node in bench.lab.nodes.values():
        key, path = os.urandom(4096), f"/etc/cluster/{node.spec.host}.key"
        with open(fencehost.key_path(node.host), "wb") as out:
            out.write(key)
        fencehost.stop(journal, node.host)
        fencehost.start(node.host, journal)
        for each in bench.lab.nodes.values():
            each.write(path, key, 0o600)
        bench.tool("server1", "stonith", "create", node.spec.host, "fence_xvm", f"key_file={path}",
                   f"pcmk_host_map={node.name}:{node.spec.domain}", *(["notice=yes"] * (bench.pair.tool == "duet")))
    bench.tool("server1", "stonith", "delete", "vmfence")


def delay_pacemaker(bench: Bench) -> None:
    """Gives Pacemaker the fencing delay that Duet has by default."""
    # A default priority would count the two fence devices too, and nodes of equal priority are fenced at once.
    bench.tool("server1", "resource", "meta", "hagroup", "priority=1")
    bench.tool("server1", "property", "set", f"priority-fencing-delay={DELAY}")


def shorten_delay(lab: Lab) -> str:
    """Sets the fencing delay that a crash test of each node names, and returns it. The nodes must be paired."""
    first, second = lab.nodes.values()
    named = []
    for observer, target in ((first, second), (second, first)):
        observer.sh("duet status wait 60", timeout=90)
        report = observer.sh(f"duet crash-test {target.name} --method=freeze --yes --output-format=json", timeout=180)
        named.append(json.loads(report)["drills"][0]["shortest_safe_delay_ms"])
    if not all(named):  # a delay of 0 would turn the slots off
        raise LabError("a crash test has named no fencing delay")
    delay = f"{max(named) // 1000}s"
    second.sh(f"duet property set priority-fencing-delay={delay}")
    return delay


def await_turns(bench: Bench) -> None:
    """A host gives turns only some seconds after its node has started. 0.6.0 knows none."""
    def has_turns(node: Node) -> bool:
        return "gives the turn" in node.sh(f"duet why {node.name}", check=False)
    if bench.pair.tool == "duet" and bench.pair.name != "duet-released":
        procs.wait_until(lambda: all(map(has_turns, bench.lab.nodes.values())), 60, "both hosts give turns", 0.5)


def _measure(bench: Bench, setting: str, rounds: int) -> None:
    for name, harm in list(FAULTS.items()) * rounds:
        bench.settled()
        await_turns(bench)
        bench.node_lost(f"two hosts, {setting}: {name}", harm)


def two_hosts(bench: Bench, journal: Journal, build_dir: str, rounds: int) -> None:
    """Measures each fault with the defaults. Pacemaker's let a split power both nodes off, so it is also measured with
    a fencing delay."""
    bench.pair.up(journal, build_dir, two_hosts=True)
    give_each_host_a_key(bench, journal)
    _measure(bench, "defaults", rounds)
    if bench.pair.tool == "pcs":
        delay_pacemaker(bench)
        _measure(bench, f"fencing delay {DELAY}", rounds)
