# SPDX-License-Identifier: Apache-2.0
"""A service with requires=nothing moves without fencing, but only while nobody answers for its address.
Takeovers, returns, refusals, and 30 splits of the heartbeat alone."""

import contextlib
import time

from harness import checkers, links
from harness.runner import expect, figure
from harness.watch import Watch
from lab import fencehost, network
from lab.settings import CLUSTER, PREFIX, VIP

HEARTBEAT = "udp dport 5405"
ON_HEARTBEAT_ALONE = 3  # seconds of a split after both nodes have seen it


def _holds(c, node):
    return bool(c.sh(node, f"ip -o address show to {VIP}"))


def _is_unclean(c, which):
    return c.node_state(which, c.other(which)).get("unclean")


@contextlib.contextmanager
def _stateless_without_fence_host(c):
    c.ready("server1")
    c.duet("server1", "resource meta hagroup requires=nothing")
    fencehost.stop(c.journal)
    yield
    c.wait_online(40)
    c.duet("server1", "resource meta hagroup requires=")


def test_takeover_without_a_fence_host(c):
    """The group outlives its cut-off node, an ordinary resource waits, and the new copy stays after the return."""
    with _stateless_without_fence_host(c):
        c.duet("server1", "resource create data ocf:labtest:Puppet op monitor interval=10s")
        c.duet("server1", "resource move data server1 --wait=30")
        said = c.duet("server1", "simulate --down=server1 --fence-host-down", check=False).stdout
        expect("only its stateless services fail over (hagroup)" in said, said)
        with Watch(c) as watch:
            network.drop_all(c.lab.settings, c.server1.port())
            c.wait_served("server4")
            figure("takeover without fencing", watch.stop(1).gap(), 4.5)
        said = c.duet("server4", "status").stdout
        for words in ("hagroup runs on server4 beside server1, which has not been fenced", "server1: UNCLEAN"):
            expect(words in said, f"the status does not say '{words}':\n{said}")
        expect(c.where("data", "server4") is None, "an ordinary resource was taken over")
        said = c.duet("server4", "why VIP", check=False).stdout
        expect("without fencing" in said, "why does not tell of the takeover")
        expect("did not wait for its fencing" in c.duet("server4", "events --incidents").stdout, "no such incident")
        started, plugged = c.unit_start("server4"), c.now()
        network.stop_dropping(c.lab.settings)
        c.wait(lambda: not _holds(c, "server1") and not c.runs_haproxy("server1"), 30, "the old copy is gone")
        joined = c.first_line("server1", "duetd", "server4 has joined|server1 has joined", plugged)
        figure("from the join until the old address is gone",
               c.first_line("server1", "duet-execd", "stop of VIP .*exit code 0", plugged) - joined, 1)
        c.wait(lambda: c.first_line("server4", "duet-execd", "VIP: announcing", plugged), 10, "an announcement")
        with Watch(c) as watch:
            expect(watch.stop(1).served(), "nothing is served after the return")
        expect(_holds(c, "server4") and c.unit_start("server4") == started, "the new copy was restarted")
        expect(not c.failed_actions() and not any(c.fencings().values()), "something has failed, or was fenced")
    checkers.expect_judged(c, ("S26",))


def _split_the_heartbeat(c, count):
    with _stateless_without_fence_host(c), Watch(c) as watch:
        started = c.unit_start("server1")
        for _ in range(count):
            with links.dropping(c, HEARTBEAT):
                c.wait(lambda: all(_is_unclean(c, name) for name in c.nodes), 20, "both nodes have seen the split", 0.3)
                time.sleep(ON_HEARTBEAT_ALONE)
                said = c.duet("server4", "why VIP", check=False).stdout
                expect("another machine still answers for an address" in said, said)
            c.wait_online(40)
        seen = watch.stop(1)
        expect(seen.both == 0, f"the address was on both nodes in {seen.both} samples")
        expect(c.unit_start("server1") == started and not c.failed_actions(), "the service was disturbed")


def test_split_of_the_heartbeat_moves_nothing(c):
    """While the active node answers for the address, the other one waits, and counts no failure."""
    _split_the_heartbeat(c, 3)


def test_thirty_splits_of_the_heartbeat(c):
    """In 30 splits of the heartbeat alone, the address is never on both nodes."""
    _split_the_heartbeat(c, 30)


test_thirty_splits_of_the_heartbeat.long = True


def test_what_is_refused(c):
    """The value is for stateless services alone, which is checked again when members or constraints change."""
    c.ready("server1")
    c.pair()
    c.refused("resource defaults update requires=nothing", "resource defaults: requires=nothing")
    c.duet("server1", "resource create data ocf:labtest:Puppet op monitor interval=10s")
    c.refused("resource meta data requires=quorum --force", "not known to be stateless")
    c.duet("server1", f"init {CLUSTER} server4 --vip={VIP}/{PREFIX} --service=haproxy --stateless")
    c.refused("resource group add hagroup data --force", "data has the agent")
    c.refused("constraint order data then hagroup --force", "data has the agent")
    for name in c.nodes:
        c.nodes[name].write("/etc/systemd/system/own.service", "[Service]\nExecStart=sleep infinity\n")
        c.sh(name, "systemctl daemon-reload")
    c.refused("resource create own systemd:own --group hagroup", "--force")
    c.duet("server1", "resource create own systemd:own --group hagroup --force --wait=30")
    c.duet("server1", "resource delete own")
    c.sh("server1", "duet config show --output-format=json | sed s/starts-unfenced/description/ >/run/c")
    c.duet("server1", "resource meta hagroup requires=")
    expect("starts-unfenced" not in c.duet("server1", "resource config hagroup").stdout, "the mark is left")
    c.duet("server1", "apply -f /run/c --yes")
    expect("starts-unfenced" in c.duet("server1", "resource config hagroup").stdout, "apply has set no mark")
    c.duet("server1", "resource meta hagroup requires= description=")


def test_a_value_from_the_time_without_fencing_does_not_count(c):
    """requires=quorum is the default without fencing, and does not become a takeover when fencing is enabled."""
    c.ready("server1")
    c.duet("server1", "property set stonith-enabled=false")
    c.duet("server1", "resource meta hagroup requires=quorum")
    c.refused("property set stonith-enabled=true", "only a typed value counts")
    c.duet("server1", "resource meta hagroup requires=")
    c.duet("server1", "property set stonith-enabled=true")
