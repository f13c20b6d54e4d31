# SPDX-License-Identifier: Apache-2.0
"""The figures of duet-webd for tools/bench: the time of a scrape, memory, and what a crowd of bad requests delays."""

import time

from lab import procs, web, web_load
from lab.node import Node
from lab.settings import LabError

from .bench import Bench

NAMES = ("web_takeover", "web_scrape", "web_memory", "web_crowd")
RESOURCES = 100
# duet-webd caches an answer until its next view, at most 1.1 s. Scrapes that are further apart never hit the cache.
_BETWEEN_SCRAPES = 1.25


class WebBench:
    """Measures duet-webd on the pair of `bench`, and records the values in `bench`."""

    def __init__(self, bench: Bench, rounds: int) -> None:
        self.bench, self.rounds = bench, rounds
        self.filled = False

    def all(self, only: list[str]) -> None:
        """Runs every measurement, or those in `only`. The takeovers come first, with just the tutorial's group."""
        for name in NAMES:
            if not only or name in only:
                getattr(self, name)()

    def web_takeover(self) -> None:
        """Measures a power cut that the host reports, which is the shortest takeover and so shows a delay best.
        Alternates between no duet-webd and 200 bad requests to the duet-webd of the node that takes over."""
        with self.bench.host_notices():
            for _ in range(self.rounds):
                self._on_both("systemctl disable --now duet-webd")
                self.bench.node_lost("takeover without duet-webd", Node.crash)
                active = self.bench.settled()
                web.enable(self.bench.lab)
                with web_load.crowd(next(node for node in self.bench.lab.nodes.values() if node is not active)):
                    self.bench.node_lost("takeover during 200 bad requests", Node.crash)
            self.bench.settled()

    def web_scrape(self) -> None:
        """Times a request for /metrics, from connecting to the last byte."""
        node = self._many_resources()
        self._scrapes(node, "scrape with 100 resources, ms")

    def web_memory(self) -> None:
        """Measures memory after each path has been served, and while 200 requests are open."""
        node = self._many_resources()
        for path in ("/", "/metrics", "/healthz", "/api/status", "/api/events"):
            web_load.get(node, path)
        self._memory(node, "duet-webd with 100 resources")
        with web_load.crowd(node, slow_only=True):
            time.sleep(5)
            self._memory(node, "duet-webd during 200 slow requests")

    def web_crowd(self) -> None:
        """Times /metrics during 200 slow requests, and during a mix with oversized ones."""
        node = self._many_resources()
        for kind, slow_only in (("slow", True), ("slow or oversized", False)):
            with web_load.crowd(node, slow_only=slow_only):
                self._scrapes(node, f"scrape during 200 {kind} requests, ms")

    def _many_resources(self) -> Node:
        node: Node = self.bench.settled()
        web.enable(self.bench.lab)
        if not self.filled:
            self.bench.add_resources(1, RESOURCES - 2)  # beside the address and haproxy
            self.bench.tool(node.name, "status", "wait", "100")
            self.filled = True
        procs.wait_until(lambda: web_load.get(node, "/healthz").status == 200, 30, "duet-webd reports health", 0.5)
        return node

    def _scrapes(self, node: Node, name: str) -> None:
        for _ in range(5 * self.rounds):
            time.sleep(_BETWEEN_SCRAPES)
            answer = web_load.get(node, "/metrics")
            if answer.text.count("\nduet_resource_down{") != RESOURCES:
                raise LabError(f"{name}: the answer does not have {RESOURCES} resources:\n{answer.text[-500:]}")
            self.bench.note(name, answer.seconds * 1000)

    def _memory(self, node: Node, name: str) -> None:
        used = web_load.memory(node)
        self.bench.note(f"{name}, MiB PSS", used["Pss"])
        self.bench.note(f"{name}, MiB RSS", used["Rss"])

    def _on_both(self, script: str) -> None:
        self.bench.settled()
        for node in self.bench.lab.nodes.values():
            node.sh(script)
