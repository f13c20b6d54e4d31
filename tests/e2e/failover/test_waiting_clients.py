# SPDX-License-Identifier: Apache-2.0
"""With tickle-clients, clients that wait on an open connection learn of a takeover at once.
With both address agents, by IPv4 and IPv6."""

import contextlib

from harness.runner import expect, figure
from harness.watch import Watch
from lab.settings import BRIDGE, VIP
from lab.waiting import WaitingClients

# The agent of each further address. The last has no tickle-clients, and shows that nothing else frees a client.
ADDRESSES = {"10.77.0.101": "duet", "fd77::102": "duet", "fd77::103": "heartbeat", "10.77.0.104": "duet"}
PLAIN = "10.77.0.104"


def _add_addresses(c):
    """haproxy then listens with one IPv6 socket, which also takes the IPv4 clients."""
    c.lab.host(["ip", "address", "replace", "fd77::1/64", "dev", BRIDGE, "nodad"])
    for node in c.nodes:
        c.sh(node, r"sed -i 's/bind \*:80/bind :::80 v4v6/; s/http-request 10s/http-request 5m/' "
                   "/etc/haproxy/haproxy.cfg")
    for number, (address, provider) in enumerate(ADDRESSES.items()):
        c.duet("server1", f"resource create ip{number} ocf:{provider}:IPaddr2 ip={address} nic=eth0 "
                          f"cidr_netmask={64 if ':' in address else 24} meta tickle-clients={address != PLAIN} "
                          "--group hagroup --wait=30")
    c.duet("server1", "resource restart haproxy")
    c.wait_settled()


def test_pulled_cable(c):
    """1,000 clients know within a second of the takeover."""
    c.ready("server1")
    c.pair()
    with Watch(c) as watch, WaitingClients(c.lab.settings, VIP, 1000) as clients:
        c.server1.unplug()
        told = clients.last_told(25)
        seen = watch.stop()
    expect(told, f"only {len(clients.told)} clients know")
    figure("1,000 waiting clients know, after the takeover", told - seen.held("server4")[0], 1)


def test_freeze_with_both_agents_and_ipv6(c):
    """The clients of each address with the setting are told, also if the survivor's duet-admind has restarted."""
    c.ready("server1")
    c.pair()
    _add_addresses(c)
    with contextlib.ExitStack() as stack:
        clients = {address: stack.enter_context(WaitingClients(c.lab.settings, address, 20))
                   for address in (VIP, *ADDRESSES) if address != PLAIN}
        c.sh("server4", "systemctl restart duet-admind")
        plain = stack.enter_context(WaitingClients(c.lab.settings, PLAIN, 20))
        # Unlike a machine, a frozen container would close its sockets when it is fenced.
        c.server1.unplug()
        c.server1.freeze()
        c.wait_started("ip3", "server4", 40)
        waiting = [address for address, some in clients.items() if not some.last_told(5)]
        expect(not waiting and not plain.last_told(2) and not plain.told, f"waiting: {waiting}; plain: {plain.told}")
