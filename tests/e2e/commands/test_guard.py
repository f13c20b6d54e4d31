# SPDX-License-Identifier: Apache-2.0
"""The rule of docs/reference/changes.md, as a script meets it: no terminal, and no option that asks for safety.
Commands that would leave a service down: a broken or last node, a pinned resource, a clone, two at once. Also
--safe."""

import contextlib
from concurrent.futures import ThreadPoolExecutor

from harness.roles import promoted
from harness.runner import expect
from harness.watch import Watch
from lab import example

CONFIG = "/etc/haproxy/haproxy.cfg"
TYPO = "  blance roundrobin"


def _wait_page(c):
    with Watch(c) as watch:
        watch.wait_served(20)


@contextlib.contextmanager
def _unharmed(c):
    """The block commits nothing, and haproxy on server1 goes on serving."""
    before = c.status()["commit"], c.unit_start("server1")
    yield
    expect((c.status()["commit"], c.unit_start("server1")) == before, "a refused command has changed something")
    _wait_page(c)


@contextlib.contextmanager
def _line_on_server4(c, line):
    """During the block, only server4's haproxy.cfg ends with this line."""
    c.sh("server4", f"cp {CONFIG} /root/good.cfg; echo '{line}' >>{CONFIG}")
    try:
        yield
    finally:
        c.sh("server4", f"cat /root/good.cfg >{CONFIG}")
        c.duet("server1", "node standby server1 --dry-run", check=False)  # renews the readiness


def _pinned(c, rid, *options):
    """Starts a resource that may run only on server1."""
    c.duet("server1", ["resource", "create", rid, "ocf:labtest:Puppet", *options, "--disabled"])
    c.duet("server1", f"constraint location {rid} avoids server4")
    c.duet("server1", f"resource enable {rid} --wait=30")


def test_standby_into_a_broken_node(c):
    """Each way to take the service off its node is refused. After the repair, the same standby moves it."""
    c.ready("server1")
    with _line_on_server4(c, TYPO), _unharmed(c):
        for words in ("node standby server1", "node standby server1 --yes", "node standby server1 --dry-run",
                      "resource ban hagroup server1", "cluster stop"):
            c.guarded(words, "server4 is not ready for haproxy")
    c.duet("server1", "node standby server1 --wait=30")
    c.wait_served("server4")
    _wait_page(c)


def test_move_into_a_broken_node(c):
    """The service can return to its node, so the move gets only a warning."""
    c.ready("server1")
    with _line_on_server4(c, TYPO):
        said = c.duet("server1", "resource move hagroup server4").stderr
        expect("server4 is not ready for haproxy" in said, said)
        c.wait(c.failed_actions, 30, "the start fails on server4")
        c.wait_served("server1")
        _wait_page(c)


def test_last_node(c):
    """Neither the last node nor its stopped peer ends the service, unless the command says --all."""
    c.ready("server1")
    c.pair()
    c.duet("server4", "cluster stop")
    with _unharmed(c):
        for words in ("node standby", "cluster stop", "cluster stop --yes", "cluster destroy --yes"):
            c.guarded(words, "would stop")
        c.guarded("cluster stop server1", "would stop", "server4")
    c.duet("server1", "cluster stop --all")
    expect(not c.runs_haproxy("server1"), "haproxy still runs")
    c.duet("server1", "cluster start --all --wait=60")


def test_force_says_what_it_overrides(c):
    """A ban from the last usable node is refused. With --force it stops the service, and says so."""
    c.ready("server1")
    c.duet("server1", "node standby server4")
    with _unharmed(c):
        c.guarded("resource ban hagroup server1", "would stop")
    said = c.duet("server1", "resource ban hagroup server1 --force").stderr
    expect("--force overrides: " in said and "would stop" in said, said)
    c.wait(lambda: not c.runs_haproxy("server1"), 20, "haproxy stops")
    c.duet("server1", "resource clear hagroup --wait=30")


def test_pinned_resource(c):
    """A standby may stop what its own constraint keeps on that node, but not what only a ban keeps there."""
    c.ready("server1")
    _pinned(c, "pinned")
    c.duet("server1", "resource ban hagroup server4")
    with _unharmed(c):
        c.guarded("node standby server1", "VIP would stop")
    c.duet("server1", "resource clear hagroup")
    c.duet("server1", "node standby server1 --wait=30")
    c.wait_served("server4")
    expect(c.where("pinned") is None, c.text_status("server1"))


def test_two_standbys_at_once(c):
    """Each node puts itself in standby at the same moment. One command is refused, and the service goes on."""
    for _ in range(3):
        c.ready("server1")
        with ThreadPoolExecutor() as pool:
            done = list(pool.map(lambda name: c.duet(name, "node standby", check=False), c.nodes))
        expect([one.returncode for one in done].count(0) == 1, str(done))
        c.wait_served(next(name for name, one in zip(c.nodes, done) if one.returncode != 0))
        _wait_page(c)


def test_two_stops_at_once(c):
    """Each node stops its cluster services at the same moment. One command is refused, and the service goes on."""
    c.ready("server1")
    c.pair()
    for _ in range(3):
        c.ready("server1")
        with ThreadPoolExecutor() as pool:
            done = list(pool.map(lambda name: c.duet(name, "cluster stop", check=False), c.nodes))
        expect(sorted(one.returncode for one in done) == [0, 107], str(done))
        _wait_page(c)
        c.duet("server1", "cluster start --all --wait=60")


def test_standby_of_all_in_maintenance(c):
    """The end of the maintenance stops the service, as --all has asked. Two single standbys have not asked for it."""
    c.ready("server1")
    for words in ("property set maintenance-mode=true", "node standby server1", "node standby server4"):
        c.duet("server1", words)
    with _unharmed(c):
        c.guarded("property unset maintenance-mode", "would stop")
    for words in ("node unstandby server4", "node standby --all", "property unset maintenance-mode --wait=30"):
        c.duet("server1", words)
    expect(not c.runs_haproxy("server1"), "haproxy still runs")
    c.duet("server1", "node unstandby --all --wait=30")


def test_standby_wait_tells_of_a_failed_stop(c):
    """A resource stays active on the node, so --wait fails, also when the standby is repeated."""
    c.ready("server1")
    _pinned(c, "share", "op", "stop", "on-fail=block")
    c.sh("server1", "echo 1 >/run/puppet/share/stop.exit")
    try:
        for options in ("", " --safe"):
            c.refused("node standby server1 --wait=20" + options, "share has not stopped")
    finally:
        c.sh("server1", "rm /run/puppet/share/stop.exit")
        c.clean_up("server1", "share")


def test_half_a_host_map(c):
    """The shell cuts an unquoted map at its semicolon. Only a command that names the device may ask instead."""
    c.ready("server1")
    with _unharmed(c):
        for options in ("", " --yes"):
            c.guarded("stonith update vmfence pcmk_host_map=server1:Node1" + options, "last fence device of server4")
        c.guarded("stonith disable vmfence --dry-run", "add --yes")
    c.duet("server1", "stonith disable vmfence --dry-run --yes")


def test_safe_disable_spares_the_promoted_role(c):
    """The role is ordered after a resource, so --safe refuses to disable that one."""
    c.ready("server1")
    c.duet("server1", "resource create licence ocf:heartbeat:Dummy --wait=30")
    c.duet("server1", "resource create db ocf:heartbeat:Stateful op monitor interval=10s role=Promoted "
                      "op monitor interval=11s role=Unpromoted promotable --wait=30")
    c.wait(lambda: promoted(c, "db-clone"), 30, "an instance is promoted")
    c.duet("server1", "constraint order start licence then promote db-clone --wait=30")
    with _unharmed(c):
        c.guarded("resource disable licence --safe", "demote db")
    expect(promoted(c, "db-clone"), c.text_status("server1"))


def test_safe_lets_a_repair_through(c):
    """While the nodes' files differ, --safe refuses a move, but not the start of a service that is down."""
    c.ready("server1")
    with _line_on_server4(c, "# only here"):
        with _unharmed(c):
            c.guarded("resource move hagroup server4 --safe", "haproxy.cfg of haproxy differs")
        c.duet("server1", "resource disable hagroup --wait=30")
        c.duet("server1", "resource enable hagroup --safe --wait=30")
        _wait_page(c)


def test_haproxy_as_a_clone(c):
    """An instance may stop while the other one serves, but the last one may not."""
    c.ready("server1")
    c.sh("server1", f"{example.IN_NODE}/clone.sh")
    c.wait(lambda: c.runs_haproxy("server4"), 20, "haproxy on server4")
    c.wait_settled()
    c.duet("server1", "resource ban haproxy-clone server4 --wait=30")
    with _unharmed(c):
        for words in ("node standby server1", "cluster stop", "resource ban haproxy-clone server1"):
            c.guarded(words, "would stop")
    c.duet("server1", "resource clear haproxy-clone --wait=30")
    c.wait_settled()
    c.duet("server1", "node standby server1 --wait=30")
    c.wait_started("VIP", "server4")
    _wait_page(c)


test_haproxy_as_a_clone.fresh = True
