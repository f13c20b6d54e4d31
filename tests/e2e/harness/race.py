# SPDX-License-Identifier: Apache-2.0
"""One split-brain race: the nodes are cut from each other while both reach the fence host, and what came of it."""

import contextlib
import re
import time
from dataclasses import asdict, dataclass, field

from lab import fencehost

from . import bmc, links
from .watch import Watch

LONGEST_PAUSE = 0.25  # seconds between two looks of the sampler; beyond that it proves nothing
TURN = "the host has given this node the turn"  # in the journal of the node that fences


@dataclass
class Race:
    """What a race came to. Times in seconds; `faults` is empty when all that must hold did."""
    active: str             # who served when the cut came
    decided: float = 0.0    # from the cut until the fence host had switched a node off
    whole: float = 0.0      # until both were online again
    failed: int = 0         # requests of the client (100 a second) that did not get their page
    pause_served: float = 0.0  # longest time without a finished request: on a busy machine answers come late
    kills: dict = field(default_factory=dict)  # how often each domain was switched off
    both: int = 0           # samples with the address on both nodes
    samples: int = 0
    pause: float = 0.0      # longest time between two samples
    faults: list = field(default_factory=list)

    def line(self, number):
        """One line of figures."""
        kills = " ".join(f"{domain}:{count}" for domain, count in self.kills.items())
        word = "ok" if not self.faults else "FAULT " + "; ".join(self.faults)
        return (f"race {number}: active {self.active}, switched off {kills} after {self.decided:.2f} s, "
                f"{self.failed} requests failed (longest pause {self.pause_served * 1000:.0f} ms), "
                f"address on both in {self.both} of {self.samples} samples "
                f"(longest pause {self.pause * 1000:.0f} ms), online after {self.whole:.1f} s: {word}")

    def record(self):
        """For the file of results."""
        return asdict(self)


def run(c, active, second_link=None, power_offs=None, may_lose=False, meanwhile=lambda: None):
    """Cuts the nodes while `active` serves, waits for the fencing, heals, waits for the return. The cluster must be in
    its known state with the group on `active`; afterwards it is again, unless the race has faults.
    `second_link`: the match for the packets of a link that is cut too. `power_offs`: in place of c.fencings, where
    the fence host is not what fences. `may_lose`: the active node's first attempt fails, so either node may win.
    `meanwhile` is called after the cut."""
    power_offs, result = power_offs or c.fencings, Race(active)
    boots, kills, served = c.boots(), power_offs(), c.unit_start(active)
    with Watch(c) as watch:
        cut = c.now()
        c.lab.cut_nodes(True)
        try:
            with links.dropping(c, second_link) if second_link else contextlib.nullcontext():
                meanwhile()
                c.wait(lambda: any(c.boots()[name] != boots[name] for name in boots), 60, "a node was switched off")
                result.decided = c.now() - cut
        finally:
            c.lab.cut_nodes(False)
        c.wait(lambda: all(c.boots().values()), 30, "both nodes on")
        for node in c.nodes.values():
            node.wait_booted(60)
        c.wait_online(60)
        result.whole = c.now() - cut
        seen = watch.stop(1)
    result.kills = {domain: count - kills.get(domain, 0) for domain, count in power_offs().items()}
    result.both, result.samples, result.pause = seen.both, seen.samples, seen.longest_pause
    result.failed, result.pause_served = len(seen.requests) - len(seen.served()), seen.gap()
    moments = [moment for node in c.nodes.values() for moment in seen.fenced(node.spec.domain)]
    result.decided = min(moments, default=cut + result.decided) - cut
    if may_lose and c.boots()[active] != boots[active]:
        _judge_lost(c, result, boots)
    else:
        _judge(c, result, seen, (boots, served))
    return result


def wait_for_turns(c):
    """Waits until each node knows that the host of the other one gives turns."""
    c.wait(lambda: all("gives the turn" in c.duet(name, f"why {c.other(name)}", check=False).stdout
                       for name in c.nodes), 45, "both hosts give turns", 0.5)


def run_with_restart(c, active, number):
    """A race in which a host's daemon is killed and started again: by `number` that of either node, and at any time
    from the cut until just after the loss. Either node may win."""
    def restart():
        time.sleep(number * 0.7 % 4)
        fencehost.stop(c.journal, c.nodes[c.other(active) if number % 3 == 0 else active].host)
        fencehost.start(c.lab.settings, c.journal)
    return run(c, active, may_lose=True, meanwhile=restart)


@contextlib.contextmanager
def loaded(c, loops):
    """Within the block, so many busy loops run as a service in each node. A node that is fenced boots without them."""
    nodes = c.nodes.values() if loops else ()
    for node in nodes:
        node.run(["systemd-run", "--collect", "--unit=busy", "--property=RuntimeMaxSec=300", "sh", "-c",
                  "while :; do :; done & " * loops + "wait"])
    try:
        yield
    finally:
        for node in nodes:
            if node.is_on():
                node.sh("systemctl stop busy", check=False)


def _judge_lost(c, result, boots):
    """The active node was powered off, so the other one serves."""
    winner = c.other(result.active)
    c.wait_served(winner)
    facts = {
        f"switched off {result.kills}, expected one node once": sum(result.kills.values()) == 1,
        "both nodes were restarted": c.boots()[winner] == boots[winner],
        f"the address was on both nodes in {result.both} samples": result.both == 0,
        f"the sampler paused for {result.pause:.3f} s": result.pause <= LONGEST_PAUSE,
    }
    result.faults = [text for text, holds in facts.items() if not holds]


def use_controllers(c, impatient=True):
    """Within bmc.controllers(): they are the only fence devices. An impatient agent gives up if the power is still
    on 4 s after its order, so that a retry would come just as the other node's turn does."""
    c.pair()
    for name in c.nodes:
        bmc.create_device(c, name, *(("disable_timeout=false", "power_timeout=2") if impatient else ()))
    c.duet("server1", "stonith delete vmfence")


def wait_for_learnt_delay(c):
    """Waits until both nodes say that they have raised the fencing delay. Returns doctor's words."""
    def said(name):
        return re.search(r"raised the fencing delay to \w+", c.duet(name, "doctor fence -v", check=False).stdout)
    c.wait(lambda: all(said(name) for name in c.nodes), 30, "both nodes have learnt a fencing delay")
    return said("server1")[0]


def measure_controller(c, seconds):
    """Fences server4 once, through a controller that needs `seconds`. Returns what doctor then says."""
    c.ready("server1")
    bmc.behave(c, "server4", seconds)
    boot = c.boots()["server4"]
    c.duet("server1", "stonith fence server4", timeout=180)
    c.wait(lambda: c.boots()["server4"] not in (boot, None), 60, "server4 is on again")
    c.nodes["server4"].wait_booted(60)
    c.wait_online(60)
    return wait_for_learnt_delay(c)


def run_with_controllers(c, active, number, seconds=2):
    """A race with controllers that need `seconds`. By `number`, none fails, the active node's order fails once, or the
    first order of each node does."""
    failing = ((), (c.other(active),), tuple(c.nodes))[number % 3]
    for name in c.nodes:
        bmc.behave(c, name, seconds, fails_once=name in failing)

    def power_offs():
        return {node.spec.domain: bmc.orders(c, name).count("off") for name, node in c.nodes.items()}
    return run(c, active, power_offs=power_offs, may_lose=bool(failing))


def _judge(c, result, seen, before):
    boots, served = before
    loser, after = c.other(result.active), c.boots()
    wanted = {c.nodes[loser].spec.domain: 1, c.nodes[result.active].spec.domain: 0}
    facts = {
        f"switched off {result.kills}, expected {wanted}": result.kills == wanted,
        f"{result.active}, which served, was restarted": after[result.active] == boots[result.active],
        f"{loser} was not restarted": after[loser] != boots[loser],
        f"haproxy was restarted on {result.active}": c.unit_start(result.active) == served,
        f"{result.failed} requests failed": result.failed == 0,
        f"the address left {result.active}": all(picture[result.active] == "1" for _, picture in seen.pictures),
        f"the client was not served for {result.pause_served:.3f} s": result.pause_served < 1,
        f"the address was on both nodes in {result.both} samples": result.both == 0,
        f"the sampler paused for {result.pause:.3f} s": result.pause <= LONGEST_PAUSE,
    }
    result.faults = [text for text, holds in facts.items() if not holds]
