# SPDX-License-Identifier: Apache-2.0
"""Losses of the active node that no host reports, with fencing first and with `requires=nothing`."""

import random
import time
from collections.abc import Callable, Sequence
from typing import NamedTuple

from lab import fencehost, network
from lab.journal import Journal
from lab.lab import Lab
from lab.node import Node
from lab.settings import LabError
from lab.watch import Watch

from . import hosts_bench
from .bench import Bench
from .everyday_bench import FAILED, await_advertisement, is_stateless, note_outage, returns

STATELESS = "requires=nothing"


class Loss(NamedTuple):
    """One row."""
    text: str
    harm: Callable[[Lab, Node], object]
    two_hosts: bool = False
    also_stateless: bool = True


def _drop_packets(_lab: Lab, node: Node) -> None:
    network.drop_all(node.host, node.port())


def _take_network_down(_lab: Lab, node: Node) -> None:
    node.sh("ip link set eth0 down")


def _kill_host(lab: Lab, node: Node) -> None:
    lab.hosts()[node.spec.host].cut_power()


def _drop_without_fence_host(lab: Lab, node: Node) -> None:
    fencehost.stop(lab.journal())
    _drop_packets(lab, node)


FAULTS = {"dropped": Loss("dropped packets, carrier up", _drop_packets),
          "dropped_two_hosts": Loss("dropped packets, two hosts", _drop_packets, two_hosts=True),
          "inside": Loss("network down inside the node", _take_network_down, also_stateless=False),
          "inside_two_hosts": Loss("network down inside the node, two hosts", _take_network_down, two_hosts=True,
                                   also_stateless=False),
          "cable_two_hosts": Loss("cable pulled, two hosts", lambda _, node: node.unplug(), two_hosts=True,
                                  also_stateless=False),
          "frozen_two_hosts": Loss("frozen, two hosts", lambda _, node: node.freeze(), two_hosts=True,
                                   also_stateless=False),
          "dead_host": Loss("dead host", _kill_host, two_hosts=True),
          "dead_fence_host": Loss("dropped packets, dead fence host", _drop_without_fence_host)}


def _set_up(bench: Bench, journal: Journal, build_dir: str, loss: Loss, is_marked: bool) -> None:
    """Duet gets the address agent and the notices that `duet init` sets up. Pacemaker has no fencing delay."""
    tool = bench.pair.tool
    bench.pair.up(journal, build_dir, two_hosts=loss.two_hosts)
    if tool == "keepalived":
        return
    if is_stateless(bench):
        bench.replace_address_agent("ocf:duet:IPaddr2")
        bench.tool("server1", "resource", "meta", "hagroup", STATELESS)
        bench.tool("server1", "stonith", "delete", "vmfence")
        return
    if loss.two_hosts:
        hosts_bench.give_each_host_a_key(bench, journal)
    elif tool == "duet":
        bench.tool("server1", "stonith", "update", "vmfence", "notice=yes")
    if tool == "duet":
        bench.replace_address_agent("ocf:duet:IPaddr2")
        hosts_bench.await_turns(bench)
    if is_marked:
        bench.tool("server1", "resource", "meta", "hagroup", STATELESS)


def _has_no_fencing(bench: Bench) -> bool:
    return bench.pair.tool == "keepalived" or is_stateless(bench)


def _measure(bench: Bench, loss: Loss, rows: Sequence[str], phase: float) -> bool:
    """Returns whether the service came back. `phase`: when the loss comes, as a share of keepalived's interval."""
    active = bench.settled()
    with Watch(bench.lab) as watch:
        if bench.pair.tool == "keepalived":
            await_advertisement(next(node for node in bench.lab.nodes.values() if node is not active))
            time.sleep(phase * bench.pair.interval)
        loss.harm(bench.lab, active)
        returned = returns(watch, 1)
        seen = watch.stop()
    # Without fencing, the node that is lost may keep the address.
    if not _has_no_fencing(bench) and not any(STATELESS in row for row in rows):
        seen.check_exclusive()
    for row in rows:
        note_outage(bench, row, seen, returned)
    return returned


def silent(bench: Bench, journal: Journal, build_dir: str, rounds: int, names: Sequence[str] = ()) -> None:
    """Measures the losses with these names, or all. Each value gets a new lab, because a fencing may stay pending."""
    for loss in (FAULTS[name] for name in names or FAULTS):
        fenced, stateless = loss.text, f"{loss.text}, {STATELESS}"
        # A pair without fencing has no such choice, so its values stand in both rows.
        titles = [fenced, stateless] if loss.also_stateless else [fenced]
        for rows in [titles] if _has_no_fencing(bench) else [[title] for title in titles]:
            offset = random.random()  # as for the everyday faults
            for number in range(rounds):
                try:
                    _set_up(bench, journal, build_dir, loss, stateless in rows)
                    if not _measure(bench, loss, rows, (number + offset) / rounds):
                        break  # another round would only wait as long
                except (LabError, TimeoutError) as problem:
                    bench.remark(rows[-1], FAILED)
                    bench.progress.say(str(problem))
