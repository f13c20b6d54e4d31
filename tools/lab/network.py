# SPDX-License-Identifier: Apache-2.0
"""The lab's network: one namespace with one bridge, from which nothing leaves."""

import contextlib
import ctypes
import os

from . import procs, shared
from .settings import BRIDGE, PREFIX, Settings

CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)


def inside(settings, argv):
    """The command line that runs argv in the lab's namespace (`ip netns exec` would remount /sys: no cgroups)."""
    return ["nsenter", f"--net=/run/netns/{settings.netns}", *argv]


@contextlib.contextmanager
def entered(path):
    """This thread is in the network namespace behind a file, for sockets that belong there."""
    with open("/proc/thread-self/ns/net", "rb") as own, open(path, "rb") as target:
        _set_namespace(target)
        try:
            yield
        finally:
            _set_namespace(own)


def _set_namespace(file):
    """os.setns comes with Python 3.12."""
    if LIBC.setns(file.fileno(), CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "setns")


def create(settings, journal):
    """Makes the namespace and the bridge with a port that stays, so that the bridge always has a carrier."""
    shared.note_netns_folder()
    journal.add("netns", name=settings.netns)
    procs.run(["ip", "netns", "add", settings.netns])
    # No spanning tree, no delay, no snooping: fence_xvm's multicast has no querier here and would get lost.
    batch = [
        "link set lo up",
        f"link add {BRIDGE} address {settings.bridge_mac} type bridge mcast_snooping 0 stp_state 0 forward_delay 0",
        "link add keep0 type veth peer name keep1",
        f"link set keep0 master {BRIDGE}",
        "link set keep1 arp off",
        "link set keep0 up",
        *[f"address add {address}/{PREFIX} dev {BRIDGE}" for address in settings.addresses],
        f"link set {BRIDGE} up",
        f"route add 224.0.0.0/4 dev {BRIDGE}",
    ]
    quiet = "echo 1 >/proc/sys/net/ipv6/conf/keep1/disable_ipv6; ip link set keep1 up"
    for line in batch:
        procs.run(inside(settings, ["ip", *line.split()]))
    procs.run(inside(settings, ["sh", "-c", quiet]))


def add_uplink(settings, host, port):
    """Joins the bridge of a host to the lab's, at the port of this name."""
    procs.run(inside(settings, ["ip", "link", "add", port, "type", "veth", "peer", "name", "uplink",
                                "netns", host.netns]))
    for side, name in ((settings, port), (host, "uplink")):
        procs.run(inside(side, ["ip", "link", "set", name, "master", BRIDGE, "up"]))


def delete(name):
    """Removes a namespace and with it all that is in it."""
    if os.path.exists(f"/run/netns/{name}"):
        procs.run(["ip", "netns", "delete", name], check=False)


def pids_in(name):
    """All processes whose network namespace is this one."""
    try:
        wanted = os.stat(f"/run/netns/{name}").st_ino
    except OSError:
        return []
    found = []
    for entry in os.listdir("/proc"):
        if entry.isdigit():
            try:
                if os.stat(f"/proc/{entry}/ns/net").st_ino == wanted:
                    found.append(int(entry))
            except OSError:
                continue
    return found


def port_of(settings, eth0_line):
    """Name of the host-side port of a node, from the node's `ip -o link show eth0` (eth0@ifN: index N on the host)."""
    index = eth0_line.split("@if", 1)[1].split(":", 1)[0]
    for line in procs.run(inside(settings, ["ip", "-o", "link"])).stdout.splitlines():
        number, name = line.split(":")[:2]
        if number.strip() == index:
            return name.strip().split("@")[0]
    return None


def set_port(settings, port, up):
    """Plugs or unplugs a node's cable at the host's end."""
    procs.run(inside(settings, ["ip", "link", "set", port, "up" if up else "down"]))


def cut_between(settings, port, address, cut):
    """Cuts only the traffic between the node behind `port` and the other at `address` (both keep the host), or heals.

    Both directions at the one port: a node that is fenced meanwhile gets a new port and stays cut off.
    """
    procs.run(inside(settings, ["nft", "delete", "table", "netdev", "cut"]), check=False)
    if not cut:
        return
    rules = f"""table netdev cut {{
        chain out {{ type filter hook ingress device "{port}" priority 0; ip daddr {address} drop; }}
        chain in {{ type filter hook egress device "{port}" priority 0; ip saddr {address} drop; }}
    }}"""
    procs.run(inside(settings, ["nft", rules]))


def drop_all(settings: Settings, port: str) -> None:
    """Drops every packet of the node behind `port`, which keeps its carrier: a fault behind the host's bridge."""
    rules = f"""table netdev lost {{
        chain out {{ type filter hook ingress device "{port}" priority 0; policy drop; }}
        chain in {{ type filter hook egress device "{port}" priority 0; policy drop; }}
    }}"""
    procs.run(inside(settings, ["nft", rules]))


def stop_dropping(settings: Settings) -> None:
    """Ends drop_all()."""
    procs.run(inside(settings, ["nft", "delete", "table", "netdev", "lost"]))
