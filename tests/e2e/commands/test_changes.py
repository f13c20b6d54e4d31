# SPDX-License-Identifier: Apache-2.0
"""A change is examined before a service is stopped for it, and its command tells the truth about the result.
Also --wait, rollbacks and repeated commands."""

import contextlib
import time

from harness.runner import expect
from lab import fencehost
from lab.settings import VIP

CONFIG = "/etc/haproxy/haproxy.cfg"


def _commit(c):
    return c.duet("server1", "history -n 1").stdout.split()[0]


def _serves(c, node="server1"):
    return bool(c.sh(node, f"ip -o address show to {VIP}")) and \
        c.sh(node, "systemctl is-active haproxy", check=False) == "active"


@contextlib.contextmanager
def _rolled_back(c):
    """Begins with the group on server1, and ends with the same configuration and without a fencing."""
    c.ready("server1")
    c.pair()
    commit, fencings = _commit(c), c.fencings()
    try:
        yield commit
    finally:
        c.duet("server1", f"rollback {commit} --wait=60")
    expect(c.fencings() == fencings, "a node was fenced")


def test_harmful_changes_are_refused(c):
    """What can never work is refused, so is what would not work here, and haproxy runs on."""
    with _rolled_back(c) as commit:
        started = c.unit_start("server1")
        for words, reason in (("resource clone hagroup --dry-run", "would run on both nodes"),
                              ("resource clone hagroup", "would run on both nodes"),
                              ("resource update VIP cidr_netmask=42", "no prefix length"),
                              ("resource update haproxy op stop timeout=20ms", "too short")):
            c.refused(words, reason)
        for words, reason in (("resource update VIP nic=ens3", "no interface ens3"),
                              ("resource update VIP arp_count=0", "rejects arp_count=0"),
                              ("resource update VIP iflabel=much-longer", "eth0:much-longer")):
            for options in ("", " --dry-run", " --safe --no-strict"):
                c.guarded(words + options, reason)
        c.sh("server1", f"echo '  blance roundrobin' >>{CONFIG}")
        try:
            c.guarded("resource restart haproxy --safe", "blance", "server4")
        finally:
            c.sh("server1", f"sed -i /blance/d {CONFIG}")
        expect((_commit(c), c.unit_start("server1")) == (commit, started), "a refused command has changed something")
        c.duet("server1", "resource update VIP nic=eth0 --safe --no-strict --wait=60")
        expect(_serves(c), c.text_status("server1"))


def test_rollback_clears_the_failures_of_its_change(c):
    """haproxy binds to the floating address, and so fails on both nodes when that address is changed."""
    with _rolled_back(c):
        try:
            for name in c.nodes:
                c.sh(name, f"sed -i '/^global/a\\    stats socket {VIP}:9999' {CONFIG}")
            c.duet("server1", "property set start-failure-is-fatal=true")  # no retry may bring it back
            good = _commit(c)
            c.refused("resource update VIP ip=10.77.0.101 --safe --no-strict --wait=60", "haproxy is down")
            c.duet("server1", f"rollback {good} --wait=60")
            c.wait(lambda: any(_serves(c, name) for name in c.nodes), 20, "the service is back", 0.5)
        finally:
            for name in c.nodes:
                c.sh(name, f"sed -i /:9999/d {CONFIG}")


def test_wait_tells_of_an_outage(c):
    """haproxy passes its test on server4, but cannot start there."""
    for words, undo in (("node standby", "node unstandby"), ("cluster stop", "cluster start")):
        with _rolled_back(c):
            try:
                for name in c.nodes:
                    c.sh(name, f"sed -i '/^global/a\\    stats socket {c.server1.spec.address}:9999' {CONFIG}")
                c.duet("server1", "resource meta haproxy readiness=false")
                c.refused(f"{words} server1 --wait=40", "haproxy is down")
            finally:
                for name in c.nodes:
                    c.sh(name, f"sed -i /:9999/d {CONFIG}")
                c.duet("server1", f"{undo} server1 --wait=60")


def test_repeated_ban_is_extended(c):
    """The lifetime counts from the second command."""
    with _rolled_back(c):
        ban = "duet resource ban hagroup server4 lifetime=PT12S"
        expect("cli-ban" in c.sh("server1", f"{ban}; sleep 8; {ban}; sleep 6; duet constraint --full"), "it has ended")
        c.wait(lambda: "cli-ban" not in c.duet("server1", "constraint --full").stdout, 20, "the ban ends", 1)


def test_parameter_changed_back_restarts_nothing(c):
    """In maintenance a change says that it waits, and its undoing calls off the restart."""
    with _rolled_back(c):
        started = c.unit_start("server1")
        c.duet("server1", "property set maintenance-mode=true")
        said = c.duet("server1", "resource update VIP arp_count=3").stderr
        c.duet("server4", "resource update VIP arp_count=")
        c.duet("server1", "property set maintenance-mode=false --wait=60")
        time.sleep(2)  # long enough for a wrong restart
        expect(c.unit_start("server1") == started, "haproxy was restarted")
        expect("has to wait: the cluster is in maintenance mode" in said, said)


def test_commands_beside_an_unfenced_node(c):
    """A move says that it waits for the fencing, and a node that may be behind does not say "unchanged"."""
    c.ready("server1")
    fencehost.stop(c.journal)
    try:
        c.server1.crash()
        c.wait(lambda: "could not be fenced" in c.text_status("server4"), 60, "the fencing fails", 1)
        said = c.duet("server4", "resource move hagroup server4").stderr
        expect("cannot start yet: server1 is unreachable and could not be fenced" in said, said)
        c.refused("resource clear hagroup", "not confirmed to be off", "server4")
    finally:
        fencehost.start(c.lab.settings, c.journal)
        c.wait_served("server4", 90)
