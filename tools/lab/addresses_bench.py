# SPDX-License-Identifier: Apache-2.0
"""A planned move of 100 addresses under Duet and under keepalived, timed by the kernel's events."""

import json
import socket
import struct
import subprocess
import time

from . import network, procs
from .bench import Bench
from .journal import Journal
from .node import Node
from .settings import PREFIX, LabError

ADDRESSES = [f"10.77.0.{number}" for number in range(101, 201)]
LIMIT = 120  # seconds
_SO_RCVBUFFORCE, _SOL_NETLINK, _NETLINK_LISTEN_ALL_NSID, _RTMGRP_IPV4_IFADDR, _RTM_NEWADDR = 33, 270, 8, 0x10, 20


def _listen(bench: Bench) -> socket.socket:
    """One socket hears both nodes, so their events keep the kernel's order however late they are read."""
    bench.lab.host(["ip", "link"])  # gives the namespace behind each port an id, without which it is not heard
    with network.entered(f"/run/netns/{bench.lab.settings.netns}"):
        events = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
    events.setsockopt(socket.SOL_SOCKET, _SO_RCVBUFFORCE, 1 << 22)
    events.setsockopt(_SOL_NETLINK, _NETLINK_LISTEN_ALL_NSID, 1)
    events.bind((0, _RTMGRP_IPV4_IFADDR))
    events.settimeout(LIMIT)
    return events


def _follow(events: socket.socket) -> tuple[dict[str, float], dict[str, float]]:
    """When each address left, and when it arrived."""
    left: dict[str, float] = {}
    arrived: dict[str, float] = {}
    while min(len(left), len(arrived)) < len(ADDRESSES):
        try:
            kind, packed = struct.unpack_from("=4xH22x4s", events.recv(4096))  # nlmsg_type, and the first attribute
        except TimeoutError as late:
            raise LabError(f"only {len(left)} addresses have left, and {len(arrived)} have arrived") from late
        address, times = socket.inet_ntoa(packed), arrived if kind == _RTM_NEWADDR else left
        if address in times:
            raise LabError(f"{address} was added or removed twice in one move")
        if address in ADDRESSES:
            times[address] = time.monotonic()
    return left, arrived


def _holder(bench: Bench) -> Node:
    """Waits until one node has all addresses and the other one has none."""
    def sole() -> Node | None:
        shown = {node: node.sh("ip -o -4 address") for node in bench.lab.nodes.values()}
        by_count = {sum(f" {address}/" in text for address in ADDRESSES): node for node, text in shown.items()}
        return by_count.get(len(ADDRESSES)) if 0 in by_count else None
    holder: Node = procs.wait_until(sole, LIMIT, "one node has all addresses", 0.5)
    return holder


def _move(bench: Bench, row: str) -> None:
    is_duet = bench.pair.tool == "duet"
    source = _holder(bench)
    target = next(node for node in bench.lab.nodes.values() if node is not source)
    if is_duet:
        bench.tool(source.name, "status", "wait", str(LIMIT))
    time.sleep(3)  # for the announcements of the last move, and for a keepalived that has just started
    command = ["duet", "resource", "move", "many", target.name] if is_duet else ["systemctl", "stop", "keepalived"]
    with _listen(bench) as events:
        began = time.monotonic()
        with source.popen(["timeout", str(LIMIT), *command], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL):
            left, arrived = _follow(events)
    if _holder(bench) is not target:
        raise LabError(f"the addresses have not stayed on {target.name}")
    doubled = [address for address in ADDRESSES if arrived[address] < left[address]]
    if doubled and is_duet:
        raise LabError(f"both nodes held {', '.join(doubled)}")
    first, last = min(left.values()), max(arrived.values())
    bench.note(f"{row}: first gone to last arrived", last - first)
    bench.note(f"{row}: first gone to last gone", max(left.values()) - first)
    bench.note(f"{row}: command to last arrived", last - began)
    bench.note(f"{row}: how many were on both nodes", len(doubled))
    if not is_duet:
        source.run(["systemctl", "start", "keepalived"])


def _create_group(node: Node) -> None:
    config = json.loads(node.sh("duet export json"))
    members = [{"id": f"ip{number}", "agent": "ocf:duet:IPaddr2",
                "parameters": {"ip": address, "cidr_netmask": str(PREFIX), "nic": "eth0"},
                "operations": [{"action": "monitor", "options": {"interval": "30s"}}]}
               for number, address in enumerate(ADDRESSES)]
    config["resources"] += members
    config["groups"].append({"id": "many", "members": [member["id"] for member in members], "meta": {}})
    node.write("/root/many.json", json.dumps(config))
    # The check for another holder would take a second for each address.
    node.sh("duet config restore /root/many.json --yes --skip-check=address", timeout=LIMIT)


def addresses(bench: Bench, journal: Journal, build_dir: str, rounds: int) -> None:
    """Moves the addresses `rounds` times, and under Duet once more as an ordered group."""
    if bench.pair.tool == "duet":
        bench.pair.up(journal, build_dir)
        _create_group(bench.lab.node("server1"))
        bench.tool("server1", "resource", "meta", "many", "ordered=false")
    else:
        lines = "".join(f"        {address}/{PREFIX}\n" for address in ADDRESSES)
        bench.pair.up(journal, build_dir, instance=f"    virtual_ipaddress_excluded {{\n{lines}    }}\n")
    for _ in range(rounds):
        _move(bench, "100 addresses")
    if bench.pair.tool == "duet":
        bench.tool("server1", "resource", "meta", "many", "ordered=")
        _move(bench, "100 addresses in an ordered group")
