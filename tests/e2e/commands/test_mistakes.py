# SPDX-License-Identifier: Apache-2.0
"""Mistakes and broken agents on real nodes: no fencing loop, no crash loop, no address that stays banned.
Missing software, an agent that fails in every boot, and a network that restarts."""

import time

from harness.runner import expect

CRASHY = """[Service]
ExecStart=/bin/sh -c 'if [ -e /run/crashy-broken ]; then sleep 0.1; exit 1; fi; exec sleep infinity'
"""


def test_missing_software_fences_nobody(c):
    """postfix says "not installed" to its probe, MailTo only to start and stop: both stay stopped and say why."""
    c.ready("server1")
    before = c.fencings()
    c.duet("server1", "resource create mail ocf:heartbeat:postfix --force")
    c.duet("server1", "resource create notify ocf:heartbeat:MailTo email=root@localhost --force")
    for rid in ("mail", "notify"):
        c.wait(lambda: c.duet("server1", f"why {rid}", check=False).stdout.count("not installed") >= 2, 20,
               f"{rid} is banned from both nodes, with the reason")
    time.sleep(2)  # long enough for a wrong fencing
    expect(c.fencings() == before, f"fencings: {before} {c.fencings()}")
    c.duet("server1", "resource delete mail notify")
    c.wait_served("server1")


def test_cause_of_a_fencing_outlasts_the_reboot(c):
    """A resource whose stop had server1 fenced does not return there, although it prefers it, until a cleanup."""
    c.ready("server1")
    c.duet("server1", "resource create bad ocf:labtest:Puppet --disabled")
    c.duet("server1", "constraint location bad prefers server1=INFINITY")
    c.duet("server1", "resource enable bad --wait=15")
    c.sh("server1", "echo 1 >/run/puppet/bad/stop.exit")
    c.duet("server4", "node standby server1", check=False)
    c.wait_started("bad", "server4", 30, node="server4")
    c.duet("server4", "node unstandby server1")
    c.wait_online(60)
    c.wait_heartbeats()  # a node starts nothing before its first one
    c.duet("server4", "status wait 20")
    expect(c.where("bad") == "server4", "it has returned to the node that it had fenced")
    expect("was fenced because of" in c.duet("server1", "status", check=False).stdout, "the status does not say why")
    c.duet("server1", "resource cleanup bad")
    c.wait_started("bad", "server1", 15)


def test_crash_loop_moves(c):
    """A unit that dies 0.1 s after each start on one node moves to the other after five failures."""
    c.ready("server1")
    for name, node in c.nodes.items():
        node.write("/etc/systemd/system/crashy.service", CRASHY)
        c.sh(name, "systemctl daemon-reload")
    c.duet("server1", "resource create crashy systemd:crashy --wait=15")
    here = c.where("crashy")
    c.sh(here, 'touch /run/crashy-broken; kill -9 "$(systemctl show -P MainPID crashy)"')
    c.wait_started("crashy", c.other(here), 20)
    expect(c.status()["health"]["state"] == "warning", f"health: {c.status()['health']}")
    c.duet("server1", "resource delete crashy")
    for name in c.nodes:
        c.sh(name, "rm -f /run/crashy-broken /etc/systemd/system/crashy.service; systemctl daemon-reload")


def test_network_restart_on_both(c):
    """The service network restarts on each node in turn: the address is back afterwards, and banned nowhere."""
    c.ready("server1")
    own = {"server1": "10.78.0.1/24", "server4": "10.78.0.4/24"}
    for name, address in own.items():
        c.sh(name, "ip link add pub0 type veth peer name pub0p && ip link set pub0p up && ip link set pub0 up && "
                   f"ip address add {address} dev pub0")
    try:
        c.duet("server1", "resource create front ocf:heartbeat:IPaddr2 ip=10.78.0.100 cidr_netmask=24 --wait=10")
        first = c.where("front")
        for name in (first, c.other(first)):
            c.sh(name, "ip address flush dev pub0; ip link set pub0 down")
            c.wait_started("front", c.other(name), 10)
            c.sh(name, f"ip link set pub0 up; ip address add {own[name]} dev pub0")
        c.wait_settled(10)
        c.duet("server1", "resource delete front")
    finally:
        for name in own:
            c.sh(name, "ip link delete pub0", check=False)
