# SPDX-License-Identifier: Apache-2.0
"""100 addresses: their planned move, timed by the kernel's events, haproxy's takeover beside it, and `apply`."""

import json
import socket
import struct
import subprocess
import time
from collections.abc import Sequence

from lab import network, procs
from lab.journal import Journal
from lab.node import Node
from lab.settings import PREFIX, LabError
from lab.watch import Watch

from .bench import Bench

ADDRESSES = [f"10.77.0.{number}" for number in range(101, 201)]
GROUPS = {"100 addresses, unordered": "ordered=false", "100 addresses, ordered": "ordered="}
TAKEOVER = "haproxy's takeover"
LIMIT = 300  # seconds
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


def _rest(bench: Bench) -> Node:
    """Waits until nothing moves, and returns the node with the addresses."""
    if bench.pair.tool != "keepalived":
        wait = ["duet", "status", "wait", str(LIMIT)] if bench.pair.tool == "duet" else ["crm_resource", "--wait"]
        bench.lab.node("server1").run(wait, timeout=LIMIT)
    holder = _holder(bench)
    time.sleep(3)  # for the announcements of the last move, and for a keepalived that has just started
    return holder


def _move_command(bench: Bench, target: Node) -> list[str]:
    return {"duet": ["duet", "resource", "move", "many", target.name],
            "pcs": ["crm_resource", "--move", "--resource", "many", "--node", target.name],
            "keepalived": ["systemctl", "stop", "keepalived"]}[bench.pair.tool]


def _move(bench: Bench, rows: Sequence[str]) -> None:
    is_keepalived = bench.pair.tool == "keepalived"
    source = _rest(bench)
    target = next(node for node in bench.lab.nodes.values() if node is not source)
    command = _move_command(bench, target)
    with _listen(bench) as events:
        began = time.monotonic()
        with source.popen(["timeout", str(LIMIT), *command], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL):
            left, arrived = _follow(events)
    if _holder(bench) is not target:
        raise LabError(f"the addresses have not stayed on {target.name}")
    doubled = [address for address in ADDRESSES if arrived[address] < left[address]]
    if doubled and not is_keepalived:
        raise LabError(f"both nodes held {', '.join(doubled)}")
    first, last = min(left.values()), max(arrived.values())
    for row in rows:
        bench.note(f"{row}: first gone to last arrived", last - first)
        bench.note(f"{row}: first gone to last gone", max(left.values()) - first)
        bench.note(f"{row}: command to last arrived", last - began)
        bench.note(f"{row}: how many were on both nodes", len(doubled))
    if is_keepalived:
        source.run(["systemctl", "start", "keepalived"])


def _standby_with_addresses(bench: Bench, row: str) -> None:
    """The active node gives up haproxy and the addresses at the same moment."""
    holder, active = _rest(bench), bench.settled()
    if holder is not active:
        active.run(_move_command(bench, active), timeout=LIMIT)
        _rest(bench)
    if bench.pair.tool == "pcs":
        active.run(["crm_resource", "--clear", "--resource", "many"])  # or they would return after the standby
    if _rest(bench) is not bench.active():
        raise LabError("the addresses have not stayed beside haproxy")
    bench.standby(f"{row}: {TAKEOVER} beside them")


def _stop_keepalived(bench: Bench, rows: Sequence[str]) -> None:
    node = bench.settled()
    with Watch(bench.lab) as watch:
        node.run(["systemctl", "stop", "keepalived"])
        watch.wait_served(LIMIT)
        seen = watch.stop(1.5)
    for row in rows:
        bench.note(row, seen.gap())
    node.run(["systemctl", "start", "keepalived"])


def _under_keepalived(bench: Bench, journal: Journal, build_dir: str, rounds: int) -> None:
    """keepalived has one way to move them, so its values stand in the rows of both groups."""
    bench.pair.up(journal, build_dir)
    for _ in range(rounds):
        _stop_keepalived(bench, [f"{TAKEOVER} alone"])
    lines = "".join(f"        {address}/{PREFIX}\n" for address in ADDRESSES)
    bench.pair.up(journal, build_dir, instance=f"    virtual_ipaddress_excluded {{\n{lines}    }}\n")
    for _ in range(rounds):
        _move(bench, list(GROUPS))
        _stop_keepalived(bench, [f"{row}: {TAKEOVER} beside them" for row in GROUPS])


def _write_config(node: Node, base: str, count: int) -> None:
    """The configuration `base`, with so many of the addresses in a group."""
    config = json.loads(base)
    members = [{"id": f"ip{number}", "agent": "ocf:duet:IPaddr2",
                "parameters": {"ip": address, "cidr_netmask": str(PREFIX), "nic": "eth0"},
                "operations": [{"action": "monitor", "options": {"interval": "30s"}}]}
               for number, address in enumerate(ADDRESSES[:count])]
    config["resources"] += members
    config["groups"].append({"id": "many", "members": [member["id"] for member in members], "meta": {}})
    node.write("/root/many.json", json.dumps(config))


def _apply(bench: Bench, rounds: int) -> None:
    """Times `duet apply` with all its checks. The group of 100 stays."""
    node = bench.lab.node("server1")
    base = node.sh("duet export json")
    for number, count in enumerate([1, len(ADDRESSES)] * rounds):
        if number > 0:
            node.sh("duet resource delete many --yes", timeout=LIMIT)
        node.sh(f"duet status wait {LIMIT}", timeout=LIMIT)
        _write_config(node, base, count)
        time.sleep(3)  # the kernel ends its questions of the last check
        began = time.monotonic()
        node.run(["duet", "apply", "-f", "/root/many.json"], timeout=LIMIT)
        bench.note(f"apply of {count} new address{'es' * (count > 1)}", time.monotonic() - began)
        node.sh(f"duet status wait {LIMIT}", timeout=LIMIT)


def _create_under_pacemaker(node: Node) -> None:
    """One change of the CIB; pcs would take a second for each address."""
    def primitive(name: str, address: str) -> str:
        pairs = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>'
                        for key, value in (("ip", address), ("cidr_netmask", PREFIX), ("nic", "eth0")))
        return (f'<primitive id="{name}" class="ocf" provider="heartbeat" type="IPaddr2">'
                f'<instance_attributes id="{name}-parameters">{pairs}</instance_attributes>'
                f'<operations><op id="{name}-monitor" name="monitor" interval="30s"/></operations></primitive>')
    members = "".join(primitive(f"ip{number}", address) for number, address in enumerate(ADDRESSES))
    node.write("/root/many.xml", f'<group id="many">{members}</group>')
    node.sh("pcs resource defaults update resource-stickiness=1 && cibadmin -C -o resources -x /root/many.xml")


def addresses(bench: Bench, journal: Journal, build_dir: str, rounds: int) -> None:
    """Measures each row `rounds` times."""
    if bench.pair.tool == "keepalived":
        _under_keepalived(bench, journal, build_dir, rounds)
        return
    bench.pair.up(journal, build_dir)
    if bench.pair.tool == "duet":
        bench.replace_address_agent("ocf:duet:IPaddr2")
    for _ in range(rounds):
        bench.standby(f"{TAKEOVER} alone")
    if bench.pair.tool == "duet":
        _apply(bench, rounds)
    else:
        _create_under_pacemaker(bench.lab.node("server1"))
    for row, order in GROUPS.items():
        bench.tool("server1", "resource", "meta", "many", order)
        for _ in range(rounds):
            _move(bench, [row])
            _standby_with_addresses(bench, row)
