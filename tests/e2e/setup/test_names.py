# SPDX-License-Identifier: Apache-2.0
"""Host names that differ from node names, renamed nodes, new addresses, and changes that corosync refuses."""

import contextlib
import json

from harness.runner import expect
from harness.watch import Watch

CONF = "/etc/corosync/corosync.conf"
MOVE = "cluster link update 0 server1=10.{0}.0.11 server4=10.{0}.0.14"


def _ready(c):
    c.ready("server1")
    c.pair()


def _files(c):
    return [c.sh(name, f"cat {CONF}") for name in c.nodes]


def _network(c, verb, number):
    for name, host in (("server1", 11), ("server4", 14)):
        c.sh(name, f"ip address {verb} 10.{number}.0.{host}/24 dev eth0")


def _refused(c, command, words):
    before = _files(c)
    c.refused(command, words)
    expect(_files(c) == before, f"{command} has changed corosync.conf")


@contextlib.contextmanager
def _unnoticed(c):
    """Checks that nothing restarts and no client waits during the block."""
    def processes():
        return [c.unit_start(name, unit) for name in c.nodes for unit in ("corosync", "duetd", "haproxy")]
    before = processes()
    with Watch(c) as watch:
        yield
        seen = watch.stop(4)  # longer than the token time
    seen.check_exclusive()
    seen.check_undisturbed()
    expect(processes() == before, f"restarted: {before} and then {processes()}")


def test_any_host_name_will_do(c):
    """With a domain or with an unrelated host name, a node stops and starts itself and the pair."""
    _ready(c)
    for host in ("server4.example.com", "elsewhere"):
        c.sh("server4", f"hostname {host}; systemctl restart duet-admind")
        c.duet("server4", "cluster stop")
        expect("server4: Started" in c.duet("server4", "cluster start --wait=30").stdout, "it has another name")
        c.wait_online()
    _refused(c, "cluster node rename server1 elsewhere", "would not find its own entry")
    expect("itself" in c.duet("server4", "cluster node remove server4 --dry-run", check=False).stderr, "not refused")
    c.duet("server4", "cluster stop --all")
    for name in c.nodes:
        expect(c.sh(name, "systemctl is-active corosync", check=False) != "active", f"{name} still runs")
    c.duet("server4", "cluster start --all --wait=30")


def test_a_running_pair_moves(c):
    """Link 0 gets other addresses unnoticed, twice. Without the former ones, a node is stopped and started."""
    _ready(c)
    _network(c, "add", 78)
    _network(c, "add", 79)
    with _unnoticed(c):
        c.duet("server1", MOVE.format(78))
        c.duet("server4", MOVE.format(79))
        _network(c, "del", 78)
    for name in c.nodes:
        links = c.sh(name, "corosync-cfgtool -n")
        expect(links.count("LINK:") == 1 and "LINK: 0 udp (10.79.0." in links, links)
    served = c.unit_start("server1", "duetd")
    c.duet("server1", "cluster stop server4")
    _refused(c, MOVE.format(77), "only one node")
    c.duet("server1", "cluster start server4 --wait=30")
    expect(c.unit_start("server1", "duetd") == served, "duetd was restarted")


def test_a_stopped_pair_moves(c):
    """The machines have lost their addresses before the command is given, and it still reaches both."""
    _ready(c)
    c.duet("server1", "cluster stop --all")
    _network(c, "add", 80)
    c.duet("server1", MOVE.format(80))
    _network(c, "del", 80)
    _network(c, "add", 81)
    c.sh("server4", "ip route add blackhole 10.77.0.11; ip route add blackhole 10.79.0.11")
    c.duet("server4", MOVE.format(81))
    c.duet("server1", "cluster start --all --wait=30")
    c.sh("server4", "ip route flush type blackhole")


def test_a_change_that_cannot_work_leaves_nothing(c):
    """A missing address, a link that stays down, and files that corosync refuses: the pair goes on as before."""
    _ready(c)
    files = _files(c)
    with _unnoticed(c):
        _refused(c, MOVE.format(82), "does not have the address")
        _network(c, "add", 82)
        c.sh("server4", "ip route add blackhole 10.82.0.11")
        _refused(c, MOVE.format(82), "was rolled back")
        _refused(c, "cluster config update totem consensus=40", "corosync would refuse")
        c.sh("server1", rf"sed -i.good 's/ring0_addr: 10\.[0-9]*\.0\.14/ring0_addr: 10.82.0.14/' {CONF}")
        _refused(c, "cluster sync", "duet cluster link update 0 server4=10.82.0.14")
        c.sh("server1", rf"sed 's/^totem {{/&\nmerge: 5/' {CONF}.good >{CONF}")
        done = c.duet("server1", "cluster sync", check=False)
        expect(done.returncode != 0 and "was rolled back" in done.stderr and _files(c) == files, str(done))
        c.duet("server1", "cluster link add server1=10.82.0.11 server4=10.82.0.14")
        _refused(c, "cluster link delete 0", "does not answer on link 1")
        c.sh("server1", f"cp {CONF} {CONF}.good; duet cluster link delete 0 --corosync_conf {CONF}")
        _refused(c, "cluster sync", "lacks link 0")
        c.sh("server1", f"cp {CONF}.good {CONF}")
        c.duet("server1", "cluster link delete 1")


def test_a_renamed_node_is_still_fenced(c):
    """The serving node is renamed without an outage, references follow, and its old plug still powers it off."""
    _ready(c)
    c.duet("server1", "node attribute server1 rack=2")
    c.duet("server1", ["constraint", "location", "hagroup", "rule", "score=500", "#uname", "eq", "server1"])
    c.duet("server1", "constraint location hagroup prefers server1=50")
    c.duet("server1", "stonith level add 1 server1 vmfence")
    _refused(c, "cluster node rename server1 server4", "the other node is called")
    _refused(c, "cluster node rename server9 lb1", "not a node")
    _refused(c, "cluster node rename server1 lb/1", "cannot be the name")
    _refused(c, "cluster node rename server1 lb1 --confirm-within=60", "confirm")
    c.sh("server4", "mv /etc/cluster/fence_xvm.key /root/key; echo wrong >/etc/cluster/fence_xvm.key")
    _refused(c, "cluster node rename server1 lb1", "--no-proof")
    c.sh("server4", "mv /root/key /etc/cluster/fence_xvm.key")
    before = c.duet("server1", "config --output-format=cmd").stdout
    with _unnoticed(c):
        c.sh("server1", "hostname lb1.example.com")
        c.duet("server1", "cluster node rename server1 lb1")
    for name in c.nodes:
        after = c.duet(name, "config --output-format=cmd").stdout
        expect(after == before.replace("server1", "lb1"), f"{before}\nand then\n{after}")
        expect("lb1" in c.sh(name, "corosync-cmapctl nodelist"), "corosync has the old name")
        c.sh(name, "systemctl restart duet-admind")
        c.duet(name, "cluster sync")
    c.duet("server4", "cluster auth lb1")  # only corosync.conf has an address for this name
    c.wait_settled()
    commits = json.loads(c.duet("server4", "history --output-format=json").stdout)["commits"]
    c.duet("server4", f"rollback {max(commit['commit'] for commit in commits) - 2}")
    boot, began = c.boots()["server1"], c.now()
    c.server1.freeze()
    c.wait(lambda: c.boots()["server1"] != boot, 30, "the renamed node is powered off")
    c.wait(lambda: "start of VIP" in c.sh("server4", f"journalctl -u duet-execd -S @{began:.0f}"), 20, "the takeover")
    c.wait(lambda: c.is_online("lb1", "server1"), 60, "it joins under its new name")
    c.wait_settled()


test_a_renamed_node_is_still_fenced.fresh = True  # a reboot loses the addresses that the other tests have added
