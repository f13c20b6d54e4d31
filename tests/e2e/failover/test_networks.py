# SPDX-License-Identifier: Apache-2.0
"""Floating addresses and routes in networks that cache ARP, restart, filter, or have a third holder."""

import contextlib
import time

from harness.runner import expect
from lab import procs
from lab.settings import BRIDGE, VIP
from lab.waiting import WaitingClients

THIRD = "02:00:00:00:00:33"
MAKE_LINK = """n=$(hostname | tr -dc 0-9); ip link add link eth0 name pub0 type macvlan mode bridge
    ip address add 10.79.0.$n/24 dev pub0; ip address add fd79::$n/64 dev pub0 nodad; ip link set pub0 up"""


@contextlib.contextmanager
def _third_machine(c, *addresses):
    """A machine on the lab's network that has these addresses, and does not announce them."""
    name = f"{c.lab.settings.netns}-third"
    procs.run(["ip", "netns", "add", name])
    try:
        c.lab.host(["sh", "-ec", f"ip link add third0 type veth peer name third address {THIRD} netns {name}; "
                                 f"ip link set third0 master {BRIDGE} up"])
        for address in addresses:
            procs.run(["ip", "-n", name, "address", "add", address, "dev", "third", *["nodad"] * (":" in address)])
        procs.run(["ip", "-n", name, "link", "set", "third", "up"])
        yield
    finally:
        procs.run(["ip", "netns", "delete", name])


def test_third_machine_is_a_warning(c):
    """The other node's health names a machine that takes a running address, and no command may restart it.

    When that machine is gone, the warning ends, and the neighbours learn the right holder again.
    """
    c.ready("server1")
    c.duet("server1", "resource create six ocf:duet:IPaddr2 ip=fd77::100 cidr_netmask=64 nic=eth0 --group hagroup "
                      "--wait=30")
    started = c.unit_start("server1")
    with _third_machine(c, f"{VIP}/24", "fd77::100/64"):
        for address in (VIP, "fd77::100"):
            text = f"{address} is also in use by {THIRD}"
            c.wait(lambda: text in str(c.status("server4")["health"]), 45, text, 1)
        expect(c.status()["health"]["state"] == "warning", c.text_status("server1"))
        for words in ("node standby server1", "cluster stop", "resource move hagroup server4", "resource restart six",
                      "resource update six arp_count=2"):
            c.guarded(words, "would not start on server")
        for address in (VIP, "fd77::100"):
            c.lab.host(["ip", "neighbour", "replace", address, "lladdr", THIRD, "dev", BRIDGE, "nud", "stale"])
    c.wait_settled(45)
    c.wait(lambda: THIRD not in c.lab.host(["ip", "neighbour", "show", "dev", BRIDGE]).stdout, 10,
           "both addresses are announced again", 0.5)
    expect(c.unit_start("server1") == started and not c.failed_actions(), "the conflict has stopped something")
    c.duet("server1", "resource delete six")


def test_network_restart(c):
    """Addresses and a route return with their interface. The route's failed stop has no node fenced."""
    c.ready("server1")
    fencings = c.fencings()
    for node in c.nodes:
        c.sh(node, MAKE_LINK)
    # An explicit migration-threshold rules out the retries by time.
    for words in ("label ocf:heartbeat:IPaddr2 ip=10.79.0.100 cidr_netmask=24 nic=pub0:1",
                  "six ocf:heartbeat:IPv6addr ipv6addr=fd79::100 cidr_netmask=64 nic=pub0",
                  "way ocf:heartbeat:Route destination=10.90.0.0/16 gateway=10.79.0.9 device=pub0"):
        c.duet("server1", f"resource create {words} op monitor interval=2s meta migration-threshold=5 --wait=40")
    for node in c.nodes:
        c.sh(node, "ip link delete pub0")
    time.sleep(12)  # the outage: several monitors fail, and the stops after them
    expect(c.fencings() == fencings, "a node was fenced")
    for node in c.nodes:
        c.sh(node, MAKE_LINK)
    for text in ("10.79.0.100/", "fd79::100/", "10.90.0.0/16"):
        c.wait(lambda: sum(text in c.sh(node, "ip address; ip route") for node in c.nodes) == 1, 30, text, 0.5)
    expect(c.fencings() == fencings, "a node was fenced")


def test_takeover_behind_arp_cache(c):
    """A switch still answers with the hardware address of the fenced node, and Duet's agent takes over all the same."""
    c.ready("server1")
    c.duet("server1", "resource delete VIP --yes")
    c.duet("server1", f"resource create VIP ocf:duet:IPaddr2 ip={VIP} cidr_netmask=24 --group hagroup --before haproxy "
                      "--wait=30")
    c.duet("server1", "property set stonith-action=off")
    c.wait_served("server1")
    c.wait_settled()
    mac, index = c.sh("server1", "cat /sys/class/net/eth0/address"), c.sh("server4", "cat /sys/class/net/eth0/iflink")
    c.lab.host(["sh", "-ec", rf"""port=$(ip -o link | sed -n 's/^{index}: \([^@:]*\).*/\1/p')
        ip link set dev $port type bridge_slave proxy_arp on
        ip neighbour replace {VIP} lladdr {mac} dev {BRIDGE} nud permanent
        bridge fdb replace {mac} dev keep0 master static sticky"""])
    c.server1.unplug()
    c.wait(lambda: f" {VIP}/" in c.sh("server4", "ip address"), 40, "the address on server4", 0.5)


def test_clients_behind_a_firewall(c):
    """Clients whose firewall drops invalid packets learn of a takeover too."""
    c.ready("server1")
    c.pair()
    c.lab.host(["nft", "add table inet clients; add chain inet clients in { type filter hook input priority 0; }; "
                       "add rule inet clients in tcp sport 80 ct state invalid drop"])
    with WaitingClients(c.lab.settings, VIP, 100) as clients:
        c.server1.unplug()
        expect(clients.last_told(30), f"only {len(clients.told)} of 100 clients know")


def test_failed_stop_that_leaves_the_address(c):
    """A node whose address agent fails to remove the address is still fenced."""
    c.ready("server1")
    before = c.fencings()["Node1"]
    c.sh("server1", r"sed -i '1a [ $1 = stop ] && exit 1' /usr/lib/ocf/resource.d/heartbeat/IPaddr2")
    c.duet("server4", "node standby server1")
    c.wait_served("server4", 60)
    expect(c.fencings()["Node1"] == before + 1, "the address has started on server4 without a fencing")


test_clients_behind_a_firewall.fresh = True
