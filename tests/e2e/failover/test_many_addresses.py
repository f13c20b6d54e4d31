# SPDX-License-Identifier: Apache-2.0
"""Addresses of Duet's own agent: an ordered group that moves in batches, and the carrier rule."""

import contextlib
import re
import time

from harness.runner import expect

COUNT = 30
ADDRESSES = [f"10.88.0.{100 + n}" for n in range(COUNT)]


@contextlib.contextmanager
def _service_network(c):
    """Each node has the interface svc0. The other end, switch0, stands for the switch."""
    for name in c.nodes:
        c.sh(name, "ip link add svc0 type veth peer name switch0 && ip link set svc0 up && ip link set switch0 up && "
                   f"ip address add 10.88.0.{name[-1]}/24 dev svc0")
    try:
        yield
    finally:
        for name in c.nodes:
            c.sh(name, "ip link delete svc0", check=False)


def _held(c, node):
    """The floating addresses, the oldest first."""
    return re.findall(r"10\.88\.0\.1\d\d", c.sh(node, "ip -4 -o address show dev svc0"))


def _await_readiness(c, rid, node):
    """The preview of a safe move passes only once that node has examined its readiness, and has found no fault."""
    c.duet("server1", f"resource move {rid} {node} --safe --dry-run")


def test_ordered_group_moves_in_batches(c):
    """The addresses arrive in their order and before the next member. One that fails keeps the later ones down."""
    c.ready("server1")
    with _service_network(c):
        creates = [f"duet -f /root/many.xml resource create a{n} ocf:duet:IPaddr2 ip={ip} --group many"
                   for n, ip in enumerate(ADDRESSES)]
        c.sh("server1", " && ".join(["duet cluster cib /root/many.xml", *creates]), timeout=300)
        c.duet("server1", "-f /root/many.xml resource create last ocf:heartbeat:Dummy --group many")
        c.duet("server1", "cluster cib-push /root/many.xml", timeout=120)
        c.wait(lambda: c.where("last"), 60, "the group runs")
        first = c.where("last")
        second = c.other(first)
        c.wait_settled()
        c.duet("server1", f"resource move many {second}")
        c.wait_started("last", second, 60)
        expect(_held(c, second) == ADDRESSES and not _held(c, first), f"{_held(c, first)}, {_held(c, second)}")
        announcers = int(c.sh(second, "pgrep -c -x ipaddr2-arp"))
        expect(announcers < COUNT / 3, f"{announcers} announcers for {COUNT} addresses")

        # Another machine on that node's network has one of the addresses.
        c.wait_settled()
        c.sh(first, "ip link add link switch0 name other0 type macvlan && ip netns add other && "
                    f"ip link set other0 netns other up && ip -n other address add {ADDRESSES[10]}/24 dev other0")
        try:
            c.duet("server1", f"constraint location many avoids {second} --force")
            c.wait(lambda: c.resource("a10")["fail_count"].get(first), 60, "the start fails")
            c.wait(lambda: _held(c, first) == ADDRESSES[:10], 30, "the members before it run")
            expect(not c.where("last"), "the last member runs")
            failed = [n for n in range(9, 13) if c.resource(f"a{n}")["fail_count"]]
            expect(failed == [10], f"failures are counted for {failed}")
        finally:
            c.sh(first, "ip netns delete other")
        c.duet("server1", "resource delete many --yes", timeout=120)


def test_carrier_rule(c):
    """A brief loss of both carriers stops nothing. The loss of one moves the address without the grace period."""
    c.ready("server1")
    with _service_network(c):
        c.duet("server1", f"resource create front ocf:duet:IPaddr2 ip={ADDRESSES[0]} op monitor interval=1s --wait=20")
        first = c.where("front")
        second = c.other(first)
        c.wait_settled()
        _await_readiness(c, "front", second)
        c.sh(second, "ip link set switch0 down")
        c.wait(lambda: "svc0 has no carrier" in c.text_status(first), 10, "the other node reports its loss", 0.2)
        c.sh(first, "ip link set switch0 down; sleep 1.5; ip link set switch0 up")
        c.sh(second, "ip link set switch0 up")
        c.wait(lambda: "no carrier" not in c.text_status(first), 20, "the other node is ready again", 0.5)
        time.sleep(3)  # the grace period, after which a loss would have counted
        expect(not c.failed_actions() and c.where("front") == first, c.text_status(first))

        c.sh(first, "ip link set switch0 down")
        c.wait_started("front", second, 20)
        expect("svc0 has no carrier, but the other node has one" in c.text_status(first), c.text_status(first))
        c.duet("server1", "resource delete front")


def test_only_link_flaps(c):
    """The address shares its interface with corosync. The other node was heard just before the loss, but not after."""
    c.ready("server1")
    c.duet("server1", "resource create own ocf:duet:IPaddr2 ip=10.89.0.1 cidr_netmask=24 nic=eth0 "
                      "op monitor interval=1s --group hagroup --wait=30")
    c.wait_settled()
    _await_readiness(c, "hagroup", "server4")
    for _ in range(3):
        c.server1.unplug()
        time.sleep(0.7)
        c.server1.plug()
        time.sleep(4)  # longer than the grace period
    expect(not c.failed_actions() and c.where("own") == "server1", c.text_status("server1"))
    c.duet("server1", "resource delete own")
