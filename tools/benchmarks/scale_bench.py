# SPDX-License-Identifier: Apache-2.0
"""The figures of tools/bench for the largest documented configuration. Only Duet is measured."""

import json
import os
import time

from lab import commands
from lab.journal import Journal
from lab.node import Node
from lab.settings import LabError

from .bench import Bench

ADDED = 997  # resources; the address, haproxy and the fence device make 1,000
_DUETD = "/proc/$(systemctl show -P MainPID duetd)"
_AGENT = """#!/bin/sh
state=/run/light-$OCF_RESOURCE_INSTANCE
case $1 in
meta-data) echo '<resource-agent name="light"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
start) echo on >"$state" ;;
stop) : >"$state" ;;
monitor) [ -s "$state" ] || exit 7 ;;
esac
"""


def _cpu_seconds(node: Node) -> float:
    """The CPU time that the node's duetd has used, or 0 while it is stopped."""
    return sum(map(int, node.sh(f"cut -d' ' -f14,15 {_DUETD}/stat", check=False).split())) / os.sysconf("SC_CLK_TCK")


def _measure(bench: Bench, what: str, script: str) -> None:
    nodes = list(bench.lab.nodes.values())
    before, began = [_cpu_seconds(node) for node in nodes], time.monotonic()
    nodes[0].sh(f"{script} && duet status wait 600", timeout=900)
    bench.note(f"1,000 resources, {what}: time", time.monotonic() - began)
    time.sleep(5)  # include the first monitors
    bench.note(f"1,000 resources, {what}: CPU seconds of the busier duetd",
               max(_cpu_seconds(node) - earlier for node, earlier in zip(nodes, before)))
    running = sum(int(node.sh("cat /run/light-* 2>/dev/null | wc -l")) for node in nodes)
    if running != ADDED:
        raise LabError(f"{running} resources run after {what}")


def scale(bench: Bench, journal: Journal, build_dir: str, _rounds: int) -> None:
    """Measures each operation once, with 1,000 resources."""
    bench.pair.up(journal, build_dir)
    bench.settled()
    first, second = bench.lab.nodes.values()
    for node in (first, second):
        node.write("/usr/lib/ocf/resource.d/bench/light", _AGENT, 0o755)
    config = json.loads(first.sh("duet export json"))
    config["resources"] += [{"id": f"light{number}", "agent": "ocf:bench:light",
                             "operations": [{"action": "monitor", "options": {"interval": "60s"}},
                                            {"action": "start", "options": {"timeout": "20s"}},
                                            {"action": "stop", "options": {"timeout": "20s"}}]}
                            for number in range(ADDED)]
    first.write("/root/large.json", json.dumps(config))
    _measure(bench, "restore", "duet config restore /root/large.json --yes")
    bench.time_commands("1,000 resources, a question", commands.READS, 3)
    _measure(bench, "standby", f"duet node standby {second.name}")
    second.sh("duet cluster stop", timeout=300)
    _measure(bench, "rejoin", f"duet cluster start {second.name} --wait=600")
    first.sh(f"set -e; for n in $(seq 100); do duet node attribute {first.name} turn=$n; done; "
             "duet history -n 100; duet diff | grep turn=100", timeout=600)
    bench.note("1,000 resources, 100 commits: peak resident MiB of duetd",
               int(first.sh(f"grep VmHWM {_DUETD}/status").split()[1]) / 1024)
    bench.note("1,000 resources: overdue heartbeats",
               sum(node.sh("journalctl -q -u duetd").count("overdue") for node in (first, second)))
