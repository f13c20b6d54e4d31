# SPDX-License-Identifier: Apache-2.0
"""A pair without a fence device, as `duet init --stateless` makes it, and the same rules with fencing disabled."""

import contextlib
import re
import time

from harness import checkers, links
from harness.runner import expect, figure
from harness.watch import Watch
from lab import network
from lab.settings import BRIDGE, CLUSTER, PREFIX, VIP

OUTSIDE = "10.88.0.100"


def _holds(c, node, address=VIP):
    return bool(c.sh(node, f"ip -o address show to {address}"))


def _health(c, node):
    return (c.try_status(node) or {}).get("health", {})


def _serving_on(c, node):
    """The first call of a lab makes the pair."""
    if not c.sh("server4", "ls /var/tmp/stateless", check=False):
        c.ready()
        c.pair()
        c.duet("server1", "resource delete hagroup --yes")
        c.duet("server1", "stonith delete vmfence --yes")
        said = c.duet("server1", f"init {CLUSTER} server4 --vip={VIP}/{PREFIX} --service=haproxy --stateless --wait")
        expect("fence device" not in said.stderr, said.stderr)
        c.sh("server4", "touch /var/tmp/stateless; sync")
    c.wait_online(60)
    c.wait(lambda: all(_health(c, name).get("state") == "ok" for name in c.nodes), 40, "a healthy pair", 0.3)
    c.duet("server1", f"resource move hagroup {node} --wait=30")
    c.wait_served(node)
    c.wait_heartbeats()


@contextlib.contextmanager
def _cut_off(c, node):
    network.drop_all(c.lab.settings, c.nodes[node].port())
    try:
        yield
    finally:
        network.stop_dropping(c.lab.settings)


def test_it_is_healthy_and_outlives_a_power_cut(c):
    """No report misses a fence device. After a power cut the other node serves, and tries no fencing."""
    _serving_on(c, "server1")
    c.duet("server1", "verify")
    expect("No stonith devices" not in c.text_status("server1"), c.text_status("server1"))
    expect("fence device" not in c.duet("server1", "doctor", check=False).stdout, "doctor asks for a device")
    expect("hagroup" in c.duet("server1", "simulate --down=server1").stdout, "simulate moves nothing")
    with Watch(c) as watch:
        c.server1.crash()
        c.wait_served("server4")
        figure("takeover of a stateless pair", watch.stop(1).gap(), 4.5)
    c.wait(lambda: _health(c, "server4").get("state") == "warning", 10, "a warning")
    c.refused("resource meta haproxy description=x", "duet stonith confirm server1", "server4")
    expect("to be fenced" not in c.sh("server4", "journalctl -u duetd -o cat"), "a fencing was tried")
    c.server1.start()
    _serving_on(c, "server4")
    checkers.expect_judged(c, ("S26",))


def test_another_resource_needs_a_device(c):
    """Its creation says so. It stays stopped, and the stateless service still moves."""
    _serving_on(c, "server1")
    said = c.duet("server1", "resource create data ocf:labtest:Puppet op monitor interval=10s").stderr
    expect("does not start until there is a fence device" in said, said)
    c.duet("server1", "resource move hagroup server4 --wait=30")
    expect(c.where("data") is None, "it has started without a device")
    c.duet("server1", "resource delete data")


def test_the_question_passes_a_filter_and_is_slow_enough(c):
    """Only corosync's packets are lost, and the network drops ARP without a sender. The address stays."""
    _serving_on(c, "server1")
    port = c.server4.port()
    c.lab.host(["nft", f"""table netdev rate {{ chain arps {{ type filter hook ingress device "{port}" priority 0;
        ether type arp limit rate over 10/second burst 5 packets counter; }}; }}"""])
    try:
        with links.dropping(c, "arp saddr ip != 10.77.0.0/24 drop; udp dport 5405"), Watch(c) as watch:
            c.wait(lambda: c.node_state("server1", "server4").get("unclean"), 20, "the split", 0.3)
            time.sleep(8)
            watch.stop(1).check_exclusive()
        counted = c.lab.host(["nft", "list", "table", "netdev", "rate"]).stdout
    finally:
        c.lab.host(["nft", "delete", "table", "netdev", "rate"])
    expect(re.search(r"packets 0 bytes", counted), counted)


def test_an_idle_node_that_was_cut_off_gives_way(c):
    """It has taken over and heard nobody. The copy that served the clients is not restarted."""
    _serving_on(c, "server1")
    started = c.unit_start("server1")
    with Watch(c) as watch:
        with _cut_off(c, "server4"):
            c.wait(lambda: c.runs_haproxy("server4"), 20, "its takeover")
            time.sleep(4)
        c.wait(lambda: not _holds(c, "server4") and not c.runs_haproxy("server4"), 30, "its copy is gone")
        watch.stop(1)
    expect(_holds(c, "server1") and c.unit_start("server1") == started, "the copy that served was stopped")


def test_a_node_that_boots_alone_serves(c):
    """It gains no quorum. Beside a serving node that it cannot hear, its copy yields at the join."""
    _serving_on(c, "server1")
    for node in c.nodes.values():
        node.crash()
    c.server4.start()
    c.wait(lambda: "has started alone" in str(_health(c, "server4")), 60, "the lone start", 0.3)
    c.wait_served("server4")
    expect(_health(c, "server4")["state"] == "warning", c.text_status("server4"))
    expect("WITHOUT quorum" in c.duet("server4", "status --full").stdout, "it has quorum")
    c.server1.start()
    _serving_on(c, "server4")
    started = c.unit_start("server4")
    c.server1.crash()
    with links.dropping(c, "ether type { ip, arp }"):
        c.server1.start()
        c.wait(lambda: "has started alone" in str(_health(c, "server1")), 60, "the second lone start", 0.3)
    c.wait(lambda: not _holds(c, "server1") and not c.runs_haproxy("server1"), 30, "the lone copy is gone")
    expect(_holds(c, "server4") and c.unit_start("server4") == started, "the copy of the member was stopped")


def test_odd_addresses_are_taken_over(c):
    """A label, an address on lo, and a disabled address that another machine has, hold nothing back."""
    _serving_on(c, "server1")
    for words in ("labelled ocf:duet:IPaddr2 ip=10.77.0.102 cidr_netmask=24 nic=eth0:1",
                  "looped ocf:duet:IPaddr2 ip=10.99.0.1 cidr_netmask=32 nic=lo",
                  "former ocf:duet:IPaddr2 ip=10.77.0.101 cidr_netmask=24"):
        c.duet("server1", f"resource create {words} --group hagroup --wait=30")
    c.lab.host(["ip", "address", "add", "10.77.0.101/24", "dev", BRIDGE])
    try:
        c.wait(lambda: "a takeover without fencing would wait" in c.text_status("server1") + str(_health(c, "server1")),
               60, "the readiness fault", 1)
        said = c.duet("server1", "simulate --down=server1", check=False).stdout
        expect("would wait" in said and "fail over (hagroup)" not in said, said)
        c.duet("server1", "resource disable former --wait=30")
        with _cut_off(c, "server1"):
            c.wait(lambda: _holds(c, "server4", "10.99.0.1") and _holds(c, "server4", "10.77.0.102"), 20, "a takeover")
    finally:
        c.lab.host(["ip", "address", "del", "10.77.0.101/24", "dev", BRIDGE])
    c.wait_online(40)
    c.duet("server4", "resource delete labelled looped former --yes")


def test_a_running_address_is_announced_again(c):
    """A neighbour that has learnt another hardware address is corrected within arp_refresh."""
    _serving_on(c, "server1")
    c.duet("server1", "resource update VIP arp_refresh=2 arp_count=1 --wait=30")

    def learnt():
        return c.lab.host(["ip", "neighbour", "show", VIP]).stdout
    began = time.monotonic()
    for _ in range(8):  # more than the start's announcements and the default interval could give in that time
        c.lab.host(["ip", "neighbour", "replace", VIP, "lladdr", "02:00:00:00:00:99", "dev", BRIDGE, "nud", "stale"])
        c.wait(lambda: "02:00:00:00:00:99" not in learnt(), 3, "an announcement", 0.2)
        expect(time.monotonic() < began + 60, "the announcements are as rare as by default")
    refused = c.duet("server1", "resource update VIP duplicate_check=false", check=False)
    expect(refused.returncode != 0 and "arp_refresh has no effect" in refused.stderr, refused.stderr)
    c.duet("server1", "resource update VIP arp_refresh= arp_count= --wait=30")


def test_a_frozen_node_is_taken_over(c):
    """Its kernel answers for the address, and its duet-admind does not. The pause leaves a lasting warning, so no
    test that needs a healthy pair may follow."""
    _serving_on(c, "server1")
    with Watch(c) as watch:
        c.server1.freeze()
        c.wait(lambda: _holds(c, "server4"), 20, "the takeover")
        watch.wait_served(10)
        figure("takeover from a frozen node", watch.stop(1).gap(), 4.5)
    expect("is in use by" in c.sh("server4", "journalctl -u duetd -o cat"), "the frozen node has not answered")
    c.server1.thaw()
    c.wait(lambda: not _holds(c, "server1"), 30, "the old copy is gone")
    expect(not c.failed_actions("server4"), c.text_status("server4"))


def _add_outside_network(c):
    c.lab.host(["ip", "link", "add", "br1", "up", "type", "bridge"])
    for name, node in c.nodes.items():
        c.lab.host(["ip", "link", "add", f"o-{name}", "master", "br1", "up", "type", "veth", "peer", "name", "eth1",
                    "netns", str(node.init())])
        c.sh(name, f"ip link set eth1 up; ip address add 10.88.0.1{name[-1]}/24 dev eth1")


def test_a_gateway_moves_as_a_whole_without_fencing(c):
    """The cable that also carries the heartbeat is pulled. Its node gives up the other address, and takes both back."""
    c.ready()
    c.pair()
    _add_outside_network(c)
    c.duet("server1", "resource delete hagroup --yes")
    c.duet("server1", "property set stonith-enabled=false")
    for words in (f"outside ocf:duet:IPaddr2 ip={OUTSIDE} nic=eth1", f"inside ocf:duet:IPaddr2 ip={VIP} nic=eth0"):
        c.duet("server1", f"resource create {words} cidr_netmask=24 --group gateway meta resource-stickiness=0")
    c.duet("server1", "constraint location gateway prefers server1=50")

    def only_on(node):
        return all(_holds(c, name, address) == (name == node) for name in c.nodes for address in (VIP, OUTSIDE))
    c.wait(lambda: only_on("server1"), 30, "the gateway on server1")
    c.wait_heartbeats()
    c.server1.unplug()
    c.wait(lambda: only_on("server4"), 25, "the gateway on server4")
    c.server1.plug()
    c.wait(lambda: only_on("server1"), 40, "the gateway back on server1")
    c.wait_heartbeats()
    with links.dropping(c, "udp dport 5405"):
        c.wait(lambda: "still answers" in c.duet("server4", "why gateway", check=False).stdout, 20, "the wait", 0.3)
    c.wait_online(40)
    expect(only_on("server1") and "server4" not in str(c.failed_actions()), c.text_status("server1"))


test_a_gateway_moves_as_a_whole_without_fencing.fresh = True


def test_a_macvlan_stops_without_a_carrier(c):
    """Its agent refuses that. The group moves, and no node is fenced."""
    c.ready("server1")
    _add_outside_network(c)
    boots = c.boots()
    c.duet("server1", "resource create mac ocf:heartbeat:iface-macvlan device=eth1 name=mac0 op monitor interval=2s "
                      "--group outer --disabled")
    c.duet("server1", "constraint location outer prefers server1=50")
    c.duet("server1", "resource enable mac --wait=30")
    c.lab.host(["ip", "link", "set", "o-server1", "down"])
    c.wait_started("mac", "server4", 40)
    expect(c.boots() == boots and not any(c.fencings().values()), "a node was fenced")


test_a_macvlan_stops_without_a_carrier.fresh = True
