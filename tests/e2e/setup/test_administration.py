# SPDX-License-Identifier: Apache-2.0
"""Changes of a running cluster through duet-admind: corosync's options and key, another machine, one node alone.
Also corosync's links, and the speed of commands."""

import statistics
import time

from harness.runner import expect, figure
from harness.watch import Watch
from lab import commands

FILES = "sha256sum /etc/corosync/corosync.conf /etc/corosync/authkey"
TOKEN = "corosync-cmapctl -g runtime.config.totem.token"


def ready(c):
    """The known state, and nodes that know each other."""
    c.ready("server1")
    c.pair()


def test_corosync_is_changed_while_it_runs(c):
    """A new token time and a new key are in use on both nodes at once; the service does not notice (R44)."""
    ready(c)
    served = c.unit_start("server1")
    c.duet("server4", "cluster config update totem token=fast")
    for name in c.nodes:
        c.wait(lambda name=name: c.sh(name, TOKEN).endswith("= 1000"), 5, f"{name} uses the new token time")
    c.duet("server1", "cluster config update totem token=3000")
    c.duet("server1", "cluster authkey corosync")
    c.duet("server4", "cluster stop")
    c.duet("server4", "cluster start --wait=30")  # with the new key, which server1 must speak by now
    expect(c.unit_start("server1") == served, "haproxy was restarted")


def test_a_longer_token_is_followed(c):
    """The token is made longer while duetd runs. At a cut the serving node does not take itself for late."""
    ready(c)
    before = c.boots()
    c.duet("server1", "cluster config update totem token=6000")
    try:
        time.sleep(7)  # duetd asks corosync every 5 s
        began = c.now()
        c.lab.cut_nodes(True)
        c.wait(lambda: c.boots()["server4"] != before["server4"], 60, "server4 fenced")
        waited = c.dispatched("server1", began) - c.lost_member("server1", began)
        figure("longer token: fencing dispatched after detection", waited, 3)
    finally:
        c.lab.cut_nodes(False)
        ready(c)
        c.duet("server1", "cluster config update totem token=3000")


def test_nobody_waits_for_a_command(c):
    """Every question is answered and every kind of change acknowledged at once. The goals are 30 and 50 ms on a quiet
    machine (tools/bench); the limits here are for a busy one."""
    ready(c)
    for what, table, limit in (("question", commands.READS, 0.15), ("change", commands.CHANGES, 0.25)):
        times = {words: statistics.median(taken) for words, taken in commands.measure(c.server1, table, 3).items()}
        slowest = max(times, key=times.get)
        print(f"      of {len(times)} the slowest is: duet {slowest}", flush=True)
        figure(f"slowest {what}", times[slowest], limit)


CHANGES = """cluster link add server1=10.78.0.11 server4=10.78.0.14
cluster link update 1 options link_priority=2
cluster link update 1 server4=10.78.0.24
cluster link delete 1
cluster config update totem token=3500
cluster authkey corosync
cluster sync
cluster rename Production"""


def _daemons(c):
    """What changes when a daemon of a node is started again."""
    units = "corosync duetd duet-execd duet-admind haproxy"
    return {name: c.sh(name, f"systemctl show -p MainPID -p InvocationID --value {units}") for name in c.nodes}


def test_every_change_goes_unnoticed(c):
    """Links, options, key and name of a running pair are changed, from either node: nothing restarts, nobody is fenced,
    both have the same files. Started again, a node joins under the new name."""
    ready(c)
    for name, number in (("server1", 11), ("server4", 14), ("server4", 24)):
        c.sh(name, f"ip address add 10.78.0.{number}/24 dev eth0")
    daemons, kills = _daemons(c), c.fencings()
    with Watch(c) as watch:
        for turn, command in enumerate(CHANGES.splitlines()):
            before = c.sh("server1", FILES)
            c.duet("server1" if turn % 2 else "server4", command)
            files = c.sh("server1", FILES)
            expect(files == c.sh("server4", FILES), f"after {command} the nodes have different files")
            expect((files != before) == (command != "cluster sync"), f"{command}: {before} and then {files}")
        seen = watch.stop(5)  # longer than the token time
    seen.check_exclusive()
    seen.check_undisturbed()
    expect(_daemons(c) == daemons, f"restarted: {daemons} and then {_daemons(c)}")
    for node, other in (("server4", "server1"), ("server1", "server4")):
        c.duet(node, "cluster stop")
        c.duet(other, f"cluster start {node} --wait=30")
        c.wait_online()
    expect("Cluster name: Production" in c.duet("server1", "status").stdout, "it has the old name")
    expect(c.fencings() == kills, "a node was fenced")


def test_a_node_gets_a_new_key(c):
    """As the manual says, while the service runs: the other node trusts the new key once it is told to (R44)."""
    ready(c)
    served = c.unit_start("server1")
    c.sh("server4", "systemctl stop duet-admind; rm /var/lib/duet-admind/identity.pem; systemctl start duet-admind")
    refused = c.duet("server1", "cluster sync", check=False)
    expect(refused.returncode != 0, "a key that nobody has confirmed was trusted")
    code = c.duet("server4", "token").stdout.strip()
    c.duet("server1", f"cluster auth server4 --token={code}")
    for name in c.nodes:
        c.duet(name, "cluster sync")
    expect(c.unit_start("server1") == served, "haproxy was restarted")


def test_another_machine_takes_the_place(c):
    """`node remove` and `node add`: the machine that comes gets everything and joins, and nobody is fenced."""
    ready(c)
    served, kills = c.unit_start("server1"), c.fencings()
    done = c.duet("server1", "cluster node remove server4 --yes")
    expect(done.stderr == "", f"node remove warns: {done.stderr}")
    expect(c.sh("server4", "ls /etc/corosync/authkey", check=False) == "", "server4 still has the key")
    expect(c.duet("server4", "cluster start", check=False).returncode != 0, "server4 can still be started")
    code = c.duet("server4", "token").stdout.strip()
    c.duet("server1", f"cluster node add server4 --token={code} --enable --start --wait=30")
    c.wait_online()
    expect(c.unit_start("server1") == served and c.fencings() == kills, "haproxy was restarted, or a node fenced")


def test_unblock_is_no_evidence(c):
    """Both nodes lose their power, one comes back and waits. Unblocked, it has the other fenced before it serves."""
    ready(c)
    c.duet("server1", "cluster enable --all")
    c.duet("server1", "property set startup-fence-wait=3s")
    for node in c.nodes.values():
        node.crash()
    kills = c.fencings()
    c.server1.start()
    c.server1.wait_booted()
    c.wait(lambda: (c.try_status("server1") or {}).get("waiting_for_all"), 30, "server1 waits for server4")
    expect(c.duet("server1", "quorum unblock", check=False).returncode == 107, "unblocked without a question")
    expect(c.where("haproxy") is None, "it serves without a word about server4")
    c.duet("server1", "quorum unblock --yes")
    c.wait_started("haproxy", "server1", 40)
    history = c.duet("server1", "stonith history").stdout
    expect("of server4 by server1" in history, f"nobody made sure that server4 is off: {history}")
    expect(c.fencings() != kills or "verified off" in history, f"the host was not asked: {history}")
    c.wait_online(60)


def test_sbd_start_delay_must_fit_its_unit(c):
    """A delay that outlasts the unit's start timeout is refused, also one that the file has already. A container must
    not run sbd, so program and unit are dummies, and an accepted delay leads to the refusal of the disk."""
    ready(c)
    too_long, accepted = "too long for sbd.service", "not a block device"
    unit = "/run/systemd/system/sbd.service"
    c.server1.write("/usr/sbin/sbd", "#!/bin/sh\nexit 1\n", 0o755)
    c.server1.write("/etc/default/sbd", "SBD_DELAY_START=200\n")
    try:
        for timeout, option, reason in (("90", "SBD_DELAY_START=120", too_long),
                                        ("125", "SBD_DELAY_START=120", accepted),
                                        ("125", "", too_long), ("infinity", "", accepted)):
            c.server1.write(unit, f"[Service]\nExecStart=/bin/false\nTimeoutStartSec={timeout}\n")
            c.sh("server1", "systemctl daemon-reload")
            words = f"stonith sbd enable device=/dev/null --no-watchdog-validation {option}"
            done = c.duet("server1", words, check=False)
            expect(done.returncode != 0 and reason in done.stderr, f"TimeoutStartSec={timeout}, {words}: {done.stderr}")
    finally:
        c.sh("server1", f"rm -f /usr/sbin/sbd /etc/default/sbd {unit}; systemctl daemon-reload")
