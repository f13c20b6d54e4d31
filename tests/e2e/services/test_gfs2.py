# SPDX-License-Identifier: Apache-2.0
"""examples/gfs2-pair on virtual machines with a shared disk. Both nodes append records to one file throughout.
Meanwhile nodes crash, split and pause, and fencing fails."""

import contextlib
import time

from harness import links, shared_disk
from harness.runner import expect
from harness.shared_disk import Records, expect_warning, failing_fencing, on_both
from lab import debs

FILE = "/srv/shared/records"
MONITOR = "resource update files op monitor interval=20s timeout=60s on-fail=fence"
BETWEEN_NODES = "ip saddr { 10.77.0.11, 10.77.0.14 } ip daddr { 10.77.0.11, 10.77.0.14 }"


def _set_up(c):
    shared_disk.prepare(c, "nfs-server nfs-blkmap nfs-client.target rpcbind.socket rpcbind")
    for node in c.nodes.values():
        node.write("/usr/local/lib/writer.py", shared_disk.WRITER)
        node.write("/etc/systemd/system/writer.service",
                   f"[Service]\nExecStart=python3 /usr/local/lib/writer.py {FILE}")
    on_both(c, shared_disk.example("gfs2-pair/prepare.sh"))
    c.refused("resource create dlm ocf:pacemaker:controld clone", "dlm needs a fence device")
    shared_disk.add_fence_device(c)
    shared_disk.run_example(c, "gfs2-pair/cluster.sh", disk="/dev/vdd")
    c.duet("server1", "resource create writer systemd:writer --group storage --wait=400", timeout=450)
    # A monitor of the frozen file system would time out while fencing fails.
    c.duet("server1", MONITOR + " OCF_CHECK_LEVEL=20")
    # server4 is the preferred survivor, so that a win is not that of the lower id.
    c.duet("server1", "resource create anchor ocf:labtest:Puppet op monitor interval=600s meta priority=10 --disabled")
    c.duet("server1", "constraint location anchor prefers server4")
    c.duet("server1", "resource enable anchor")
    on_both(c, "")


@contextlib.contextmanager
def _writing(c, fenced):
    """Both nodes write before and after the block, no record is lost, and only the nodes in `fenced` reboot."""
    if not shared_disk.is_prepared(c):
        _set_up(c)
    with Records(c) as records:
        records.wait_for_more(*c.nodes)
        boots = {name: node.boot_id() for name, node in c.nodes.items()}
        before = c.fencings()
        yield records
        for name in fenced:
            domain, survivor = c.nodes[name].spec.domain, c.other(name)
            c.wait(lambda: c.fencings()[domain] > before[domain], 60, f"{name} is fenced")
            c.sh(survivor, "mktemp -p /srv/shared", timeout=120)  # needs new locks; the writer's may be cached
            records.wait_for_more(survivor)
            expect(not c.is_online(name, survivor), "the survivor has waited for the return of the fenced node")
            expect(not c.failed_actions(survivor), c.text_status(survivor))
            c.duet(survivor, f"resource cleanup dlm node={name}")  # on-fail=fence may have banned it there
        records.wait_for_more(*c.nodes)
        for name, node in c.nodes.items():
            records.expect_stored(name, c.other(name), FILE)
            expect((node.boot_id() != boots[name]) == (name in fenced), f"fenced before: {before}, now: {c.fencings()}")


def _wait_until_dlm_asks(c, node):
    c.wait(lambda: c.sh(node, "pgrep -x dlm_stonith", check=False), 30, f"DLM on {node} asks for a fencing", 4)


def test_standby_leave_and_clock_step(c):
    """A standby, a clean leave and a step of the clock have nobody fenced."""
    with _writing(c, ()) as records:
        c.wait_settled(60)
        c.refused("property set stonith-enabled=false --yes", "dlm needs stonith-enabled=true")
        c.duet("server1", "node maintenance")
        c.refused("cluster stop", "dlm would be left running on server1")
        c.refused("cluster destroy --yes", "dlm would be left running on server1")
        c.duet("server1", "node unmaintenance")
        c.duet("server4", "node maintenance")
        c.refused("cluster node remove server4 --yes", "dlm would be left running on server4")
        c.duet("server4", "node unmaintenance")
        said = c.sh("server4", "systemctl restart lvmlockd 2>&1", check=False)
        expect("masked" in said, said)
        c.sh("server4", "date -s '+1 hour'")
        for away, back in (("node standby --wait=300", "node unstandby"), ("cluster stop", "cluster start")):
            c.duet("server1", away, timeout=400)
            expect(not c.sh("server1", "pgrep -x dlm_controld; ls /sys/kernel/dlm", check=False), "DLM still runs")
            records.wait_for_more("server4")
            c.duet("server1", back, timeout=400)
            records.wait_for_more("server1")


def test_upgrade_and_restart_of_corosync(c):
    """An upgrade of Duet and a restart of corosync have nobody fenced, even on a node without a peer."""
    with _writing(c, ()) as records:
        c.install("server4", debs.make(c.build_dir).files["duet"])
        c.wait_online(60)
        c.sh("server1", "systemctl restart corosync", timeout=400)
        on_both(c, "")
        records.wait_for_more(*c.nodes)
        c.duet("server1", "cluster stop", timeout=400)
        c.sh("server4", "systemctl restart corosync", timeout=400)
        expect(not c.sh("server4", "ls /sys/kernel/dlm"), "lockspaces have outlasted dlm_controld")
        c.duet("server1", "cluster start", timeout=400)


def test_unsafe_dlm_conf(c):
    """The health and doctor name a dlm.conf that bypasses the cluster's fencing."""
    with _writing(c, ()):
        c.pair()
        expect_warning(c, "server1", "mkdir -p /etc/dlm; echo enable_fencing=0 >/etc/dlm/dlm.conf",
                       "duet doctor >/tmp/said; rm /etc/dlm/dlm.conf", "'enable_fencing=0' in /etc/dlm/dlm.conf")
        said = c.sh("server1", "cat /tmp/said")
        expect("enable_fencing=0" in said, said)


def test_unmasked_unit(c):
    """The health names a unit whose restart would break the cluster's lvmlockd."""
    with _writing(c, ()):
        expect_warning(c, "server4", "systemctl unmask lvmlockd", "systemctl mask lvmlockd", "systemctl mask lvmlockd")


def test_blocked_port(c):
    """The health names DLM's port while a firewall blocks it, and the writers go on afterwards."""
    rule = "add table inet t; add chain inet t i { type filter hook input priority 0; }; add rule inet t i tcp"
    with _writing(c, ()) as records:
        c.duet("server1", MONITOR + " OCF_CHECK_LEVEL=0")  # as in the example; a monitor that writes would time out
        c.wait_settled(60)
        # Only a node with unacknowledged data notices the block, and that can be either one.
        expect_warning(c, "server4", f"nft '{rule} dport 21064 drop; {rule} sport 21064 drop'",
                       "nft delete table inet t", "does not answer on TCP port 21064", about=c.nodes)
        records.wait_for_more(*c.nodes)
        c.wait_settled(60)
        c.duet("server1", MONITOR + " OCF_CHECK_LEVEL=20")


def test_changes_that_dlm_cannot_follow(c):
    """Another first link, cluster name or order is refused, and the health warns of a short monitor timeout."""
    with _writing(c, ()):
        c.refused("cluster rename other", "would not start under a new cluster name")
        c.refused("cluster link update 0 server1=10.77.0.21 server4=10.77.0.24", "addresses of the first link")
        c.refused("constraint order remove locking-clone", "needs dlm, and would no longer be ordered after it")
        c.refused("resource delete locking-clone --yes", "needs dlm, and would no longer be ordered after it")
        c.refused("resource delete lvmlockd", "volume needs lvmlockd")
        c.sh("server1", "sed -i s/ring0_/ring1_/ /etc/corosync/corosync.conf")
        c.refused("cluster reload corosync", "lacks link 0, which DLM uses")
        c.sh("server1", "sed -i s/ring1_/ring0_/ /etc/corosync/corosync.conf; sync")
        monitor = "resource update lvmlockd op monitor interval=30s on-fail=fence timeout={}".format
        c.duet("server1", monitor("20s"))
        health = c.status()["health"]
        c.duet("server1", monitor("90s"))
        expect(health["state"] == "warning" and "raise that timeout to 21s" in str(health), str(health))


def test_missing_order(c):
    """The health warns of a user of DLM whose order was removed by force."""
    with _writing(c, ()):
        c.wait_settled(60)
        c.duet("server1", "constraint order remove locking-clone --force")
        health = c.status()["health"]
        c.duet("server1", "constraint order start locking-clone then storage-clone")
        expect(health["state"] == "warning" and "no mandatory order after dlm" in str(health), str(health))


def test_fencing_stays_while_disabled_dlm_runs(c):
    """Fencing cannot be switched off while maintenance keeps a disabled DLM running."""
    with _writing(c, ()):
        c.duet("server1", "property set maintenance-mode=true")
        c.duet("server1", "resource disable dlm")
        c.refused("property set stonith-enabled=false --yes", "dlm still runs on server1")
        c.duet("server1", "resource enable dlm")
        c.duet("server1", "property set maintenance-mode=false")


def test_crash(c):
    """The survivor of a kernel crash goes on."""
    with _writing(c, ["server1"]):
        c.server1.panic()


def test_cable_while_fencing_fails(c):
    """The survivor replays no journal and gets no lock of the lost node until fencing succeeds. Its clock is stepped
    back first, so that any earlier fencing seems newer than this failure."""
    replays = "dmesg | grep -c 'jid=.*Looking at journal'"
    with _writing(c, ["server1"]):
        c.sh("server1", "echo synced >/srv/shared/own; sync /srv/shared/own;"
                        "systemd-run flock /srv/shared/lock sh -c 'touch /run/held; sleep 3600';"
                        "until [ -e /run/held ]; do sleep 1; done")
        c.sh("server4", "date -s '-1 day'; systemd-run flock /srv/shared/lock touch /run/granted")
        replayed = c.sh("server4", replays, check=False)
        with failing_fencing(c):
            c.server1.unplug()
            _wait_until_dlm_asks(c, "server4")
            c.sh("server4", "systemd-run cp /srv/shared/own /run/read")
            time.sleep(10)  # long enough for a wrong read
            c.duet("server4", "resource refresh files", check=False)  # its probe must wait for the fencing
            time.sleep(80)  # the outage of fencing, in which nothing may be granted
            seen = c.sh("server4", f"{replays}; ls /run/granted /run/read", check=False)
            expect(seen == replayed, f"{replayed} replays before, now: {seen}")
            why = c.duet("server4", "why files", check=False).stdout
            expect("DLM grants no lock until server1 is fenced" in why, why)
            health = c.status("server4")["health"]
            expect(health["state"] == "down" and "DLM on server4 grants no lock" in str(health), str(health))
    expect(c.sh("server4", f"rm /run/granted && {replays}") != replayed, "no journal was replayed after the fencing")
    expect(c.sh("server4", "cat /run/read") == "synced", "the survivor cannot read the lost node's file")


def test_split_that_heals(c):
    """Both nodes' DLM asks, and only the preferred survivor fences."""
    with _writing(c, ["server1"]), failing_fencing(c):
        with links.dropping(c, BETWEEN_NODES):
            for name in c.nodes:
                _wait_until_dlm_asks(c, name)
        c.wait(lambda: "DLM on server4 has lost server1" in c.sh("server4", "journalctl -b -u duetd -o cat -n 30"), 30,
               "DLM's request is a cause", 4)
    history = c.duet("server4", "stonith history --output-format json").stdout
    expect('"dlm"' in history, history)


def test_freeze_and_thaw(c):
    """A node that wakes up before it could be fenced is fenced all the same."""
    with _writing(c, ["server1"]), failing_fencing(c):
        c.server1.freeze()
        _wait_until_dlm_asks(c, "server4")
        c.server1.thaw()
        time.sleep(10)  # it runs this long before fencing works again


def test_snapshot(c):
    """The host holds the power-off during its job. Afterwards one node is fenced, because DLM cannot rejoin."""
    with _writing(c, ["server1"]), c.server1.paused_for_job():
        _wait_until_dlm_asks(c, "server4")
        c.wait(lambda: "the host holds the power-off" in c.text_status("server4"), 30, "a hold", 4)


def test_killed_daemon(c):
    """The node whose dlm_controld is killed is fenced, although it is the preferred survivor."""
    with _writing(c, ["server4"]):
        c.sh("server4", "systemd-run --on-active=1 pkill -KILL -x dlm_controld")


def test_file_system_is_clean(c):
    """After the faults of this file, fsck finds nothing."""
    with _writing(c, ()):
        pass
    c.duet("server1", "resource disable files --wait=300", timeout=350)
    c.sh("server1", "fsck.gfs2 -n /dev/shared/data", timeout=300)


for _name, _test in list(globals().items()):
    if _name.startswith("test_"):
        _test.vm, _test.recipe = True, "vm-storage"
