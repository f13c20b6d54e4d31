# SPDX-License-Identifier: Apache-2.0
"""examples/postgresql-pair with Debian's PAF and synchronous replication, and the uplink rule of the haproxy pair."""

import contextlib
import time

from harness import checkers
from harness.roles import promoted, wait_promoted
from harness.runner import expect, figure
from lab import example
from lab.database import Database, Writer
from lab.settings import HOST_IP


def _database(c):
    """Follows the example's page; server1 is the primary."""
    c.duet("server1", 'stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" notice=yes')
    database = Database(c.lab, "duet")
    database.set_up(synchronous=True)
    return database


@contextlib.contextmanager
def _writing(c, what, goes_on=True):
    """A client writes during the block. Writes block without a standby; `goes_on` says whether they must resume."""
    with Writer(c.lab, watch_roles=True) as writer:
        yield
        ended = time.time()
        if goes_on:
            writer.wait_for_rows()
        else:
            time.sleep(2)  # long enough for a wrong acknowledgement
    survivor = next(name for name in c.nodes if promoted(c, "db-clone", name) == [name])
    stored = {int(row) for row in Database(c.lab, "duet").sql(c.nodes[survivor], "select id from rows").split()}
    acknowledged = writer.acknowledged()
    lost = set(acknowledged) - stored
    expect(not lost, f"{what}: of {len(acknowledged)} rows, {len(lost)} are lost")
    expect(not writer.saw_two_primaries(), f"{what}: the client saw two primaries")
    if goes_on:
        expect(max(acknowledged.values()) > ended, f"{what}: no write was acknowledged afterwards")
        figure(f"PostgreSQL, {what}: write gap", writer.gap(), 15)


def _serves(c, node):
    wait_promoted(c, "db-clone", node, 60)
    c.wait_started("dbip", node)


def test_switchover_killed_postmaster_and_power_cut(c):
    """No acknowledged row is lost, and the client never sees two primaries."""
    database = _database(c)
    with _writing(c, "switchover"):
        c.duet("server1", "resource move db-clone --promoted --wait=60")
        _serves(c, "server4")
        database.wait_for_standby(c.server1)
    expect(not c.failed_actions(), c.text_status("server4"))
    with _writing(c, "killed postmaster"):
        database.kill_postmaster(c.server4)
        c.wait(lambda: c.failed_actions("server4"), 5, "the failure is noticed before the next monitor")
        c.duet("server4", "resource enable db-clone --wait=60", check=False)
        _serves(c, "server4")
        database.wait_for_standby(c.server1)
    with _writing(c, "power cut", goes_on=False):
        c.server4.crash()
        began = time.time()
        _serves(c, "server1")
        figure("PostgreSQL, power cut: until the address is back", time.time() - began, 6)


def test_pulled_cable(c):
    """The primary is fenced before the standby is promoted."""
    _database(c)
    with _writing(c, "pulled cable", goes_on=False):
        c.server1.unplug()
        _serves(c, "server4")
        expect(c.fencings()["Node1"] == 1, f"fencings: {c.fencings()}")
    story = c.duet("server4", "events -n 200").stdout
    expect(0 <= story.find("fenced: verified off") < story.rfind("  promoted"), story)
    checkers.expect_judged(c, ("S24",))
    again = c.server4.run([f"{example.DATABASE_IN_NODE}/copy.sh"], check=False)
    expect("nothing was changed" in again.stderr, f"copy.sh on the primary: {again.stderr}")


def test_power_cut_after_patch_day(c):
    """Both nodes rejoin after their reboots. A primary that loses power afterwards stays out, and is fenced once."""
    database = _database(c)
    c.pair()
    database.sql(c.server1, "insert into rows values (1)")
    before = c.boots()
    c.wait_settled(60)
    c.sh("server1", "systemd-run duet node reboot --all")  # in the background, because its node reboots
    c.wait(lambda: all(boot not in (None, before[name]) for name, boot in c.boots().items()), 180, "both reboots", 0.5)
    told = c.duet("server4", "node reboot --status", timeout=180).stdout
    expect(told.count("rebooted; Health OK") == 2 and not any(c.fencings().values()), f"{told} {c.fencings()}")
    _serves(c, "server4")
    database.wait_for_standby(c.server1)

    patched = c.boots()["server4"]
    c.server4.crash()
    _serves(c, "server1")
    c.wait(lambda: c.boots()["server4"] not in (None, patched), 60, "the fencing switches server4 on", 0.5)
    c.server4.wait_booted()
    fencings = c.fencings()
    time.sleep(5)  # long enough for the old primary to rejoin wrongly
    expect(c.sh("server4", "systemctl is-active duetd", check=False).strip() == "inactive", "server4 has rejoined")
    database.copy_to(c.server4)
    c.duet("server4", "cluster start")
    database.wait_for_standby(c.server4)
    expect(c.fencings() == fencings and promoted(c, "db-clone") == ["server1"], c.text_status("server1"))
    expect(database.sql(c.server4, "select id from rows") == "1", "the row is lost")


def test_power_cut_of_both_nodes(c):
    """Nothing starts by itself. The example's two commands bring the primary back with its rows, without a fencing."""
    database = _database(c)
    c.pair()
    database.sql(c.server1, "insert into rows values (1)")
    for node in (c.server4, c.server1):
        node.cut_power()
    for node in c.nodes.values():
        node.destroy()
        node.start()
    for node in c.nodes.values():
        node.wait_booted()
    c.server1.run([f"{example.DATABASE_IN_NODE}/recover.sh"])
    c.duet("server1", "cluster start --all")
    _serves(c, "server1")
    expect(not any(c.fencings().values()), f"fencings: {c.fencings()}")
    expect(database.sql(c.server1, "select id from rows") == "1", "the row is lost")


def _block_ping(c, node, blocked):
    rules = "table inet uplink { chain out { type filter hook output priority 0; icmp type echo-request drop; }; }"
    c.nodes[node].run(["nft", rules if blocked else "delete table inet uplink"])


def test_uplink_rule(c):
    """The group leaves a node that has lost its uplink, and stays when both lose it."""
    c.ready("server1")
    c.sh("server1", f"gateway={HOST_IP} {example.IN_NODE}/uplink.sh")

    def values():
        status = c.status()
        return [c.node_state(name, status=status)["attributes"].get("pingd") for name in c.nodes]
    c.wait(lambda: values() == ["1000", "1000"], 20, "both reach the gateway", 0.3)
    c.wait_served("server1")
    started = c.unit_start("server1")
    for blocked, expected in ((True, "0"), (False, "1000")):
        for name in c.nodes:
            _block_ping(c, name, blocked)
        c.wait(lambda expected=expected: values() == [expected] * 2, 30, f"pingd is {expected} on both", 0.3)
        expect(c.unit_start("server1") == started, c.text_status("server1"))
    _block_ping(c, "server1", True)
    c.wait_served("server4")


test_switchover_killed_postmaster_and_power_cut.fresh = True
test_switchover_killed_postmaster_and_power_cut.alone = True  # beside other labs, the agent needs seconds per call
test_switchover_killed_postmaster_and_power_cut.recipe = "database"
test_pulled_cable.fresh = True
test_pulled_cable.recipe = "database"
test_power_cut_after_patch_day.fresh = True
test_power_cut_after_patch_day.recipe = "database"
test_power_cut_of_both_nodes.fresh = True
test_power_cut_of_both_nodes.recipe = "database"
test_uplink_rule.fresh = True
test_uplink_rule.recipe = "database"
