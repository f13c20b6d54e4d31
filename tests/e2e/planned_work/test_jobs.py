# SPDX-License-Identifier: Apache-2.0
"""Planned jobs know of each other, and leave their outcomes.
All pairs of jobs are tried, and interrupted ones are repeated."""

import contextlib
import json
import subprocess
from functools import partial

from harness.runner import expect

CONF = "/etc/corosync/corosync.conf"
ROLL_OUT = "rollout haproxy.cfg /root/draft"
SECOND_JOBS = ("node reboot {other}", "cluster config update totem token=3100", "cluster sync",
               "cluster node rename {other} lb9", "crash-test {other} --method=duetd --yes")
DRILL = "crash-test server1 --method=resource --resource=haproxy --yes"


def _ready(c):
    c.ready("server1")
    c.pair()
    c.duet("server1", "cluster enable --all")
    for node in c.nodes:
        c.sh(node, "(cat /etc/haproxy/haproxy.cfg; echo '# new') >/root/draft")


def _start(c, node, words):
    return c.nodes[node].popen(["duet", *words.split()], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def _at_line(c, node, words, line, action):
    """Starts a command, whose process id is then in /root/pid, and takes the action once it has printed `line`."""
    c.sh(node, f": >/root/said; duet {words} >/root/said 2>&1 </dev/null & echo $! >/root/pid; "
               f"until grep -q '{line}' /root/said; do kill -0 $! || {{ cat /root/said >&2; exit 1; }}; done; {action}")


@contextlib.contextmanager
def _held(c, node, unit, step):
    """That step of the unit does not end before the block does."""
    drop_in = f"/run/systemd/system/{unit}.service.d/held.conf"
    c.sh(node, f"mkdir -p $(dirname {drop_in}); rm -f /run/held")
    c.nodes[node].write(drop_in, f"[Service]\n{step}=+/bin/sh -c 'touch /run/held; "
                                 f"while test -e {drop_in}; do sleep 0.2; done'\n")
    c.sh(node, "systemctl daemon-reload")
    try:
        yield lambda: c.wait(lambda: c.sh(node, "ls /run/held", check=False), 60, f"{step} of {unit}", 0.2)
    finally:
        c.sh(node, f"rm {drop_in}; systemctl daemon-reload")


def _all_are_refused(c, title, members=("server1", "server4")):
    for node in c.nodes:
        for words in SECOND_JOBS:
            done = c.duet(node, words.format(other=c.other(node)), check=False)
            expect(done.returncode == 75 and f"the {title} is in progress" in done.stderr, f"on {node}: {done}")
    for node in members:
        expect([job["title"] for job in c.status(node)["planned_jobs"]] == [title], f"{node} does not show the job")
        for form in ("status", "status --compact"):
            expect(title in c.duet(node, form, check=False).stdout, f"{form} on {node} does not show the job")


def _ended(c, action, result):
    def outcome(node):
        events = json.loads(c.duet(node, "events --kind=configuration --since=1h --output-format=json").stdout)
        return [event["result"] for event in events["events"] if event["action"] == action][-1:]
    c.wait(lambda: all(outcome(node) == [result] and not c.status(node)["planned_jobs"] for node in c.nodes), 10,
           f"{action} is {result} on both nodes", 0.3)


def test_beside_a_roll_out(c):
    """Every other job is refused by name, on both nodes. A second roll-out waits."""
    _ready(c)
    with _held(c, "server1", "haproxy", "ExecReload") as reached:
        command = _start(c, "server4", ROLL_OUT)
        reached()
        _all_are_refused(c, "roll-out of haproxy.cfg")
        second = _start(c, "server1", ROLL_OUT)
        expect("Waiting: the roll-out of haproxy.cfg is in progress" in second.stdout.readline(), "it does not wait")
    for one in (command, second):
        said = one.communicate(timeout=60)[0]
        expect(one.returncode == 0, said)
    _ended(c, "rollout", "ok")


def test_beside_a_rename(c):
    """Likewise. If the command is killed halfway, its repetition is accepted at once."""
    _ready(c)
    _at_line(c, "server1", "cluster node rename server4 lb4", "Sending", "kill -STOP $!")
    c.wait(lambda: "lb4" in c.sh("server4", "corosync-cmapctl nodelist"), 20, "the new corosync.conf")
    try:
        _all_are_refused(c, "rename of server4 to lb4")
    finally:
        c.sh("server1", "kill -KILL $(cat /root/pid)")
    c.duet("server4", "cluster node rename server4 lb4")
    c.duet("server4", "cluster node rename lb4 server4")
    _ended(c, "corosync-change", "ok")


def test_beside_a_reboot(c):
    """Likewise. After a restart of duet-admind, both nodes say that the job was interrupted."""
    _ready(c)
    with _held(c, "server4", "corosync", "ExecStopPost") as reached:
        command = _start(c, "server1", "node reboot server4")
        reached()
        _all_are_refused(c, "reboot of server4", ["server1"])
        said = c.sh("server1", f"timeout 5 duet {ROLL_OUT} 2>&1", check=False)
        expect("To end it: duet node reboot --cancel" in said, f"a waiting roll-out names no way out: {said}")
        c.sh("server1", "systemctl kill -s KILL duet-admind")
    command.communicate(timeout=60)
    for node in c.nodes:
        told = c.duet(node, "node reboot --status", check=False)
        expect(told.returncode == 112 and "reboot of server4 was interrupted" in told.stderr, str(told))
    c.wait(lambda: c.duet("server4", "cluster start --wait=30", check=False).returncode == 0, 40, "server4 joins", 1)
    _ended(c, "reboot", "lost")


def test_two_renames_at_once(c):
    """One succeeds at least, and the files and the status have the same names."""
    _ready(c)
    for _ in range(3):
        commands = [_start(c, c.other(node), f"cluster node rename {node} lb{node[-1]}") for node in c.nodes]
        said = [command.communicate(timeout=90)[0] for command in commands]
        names = [f"lb{node[-1]}" if command.returncode == 0 else node for node, command in zip(c.nodes, commands)]
        expect(names != list(c.nodes), str(said))
        for node in c.nodes:
            expect(c.sh(node, f"awk '$1 == \"name:\" {{ print $2 }}' {CONF}").split() == names, str(said))
            expect(sorted(one["name"] for one in c.status(node)["nodes"]) == sorted(names), str(said))
        for name, node in zip(names, c.nodes):
            c.duet("server1", f"cluster node rename {name} {node}")


def test_beside_a_crash_test(c):
    """Every other job is refused. When the job's node dies, it is fenced while the record lasts."""
    _ready(c)
    _at_line(c, "server4", DRILL, "0.000 s", "kill -STOP $!")
    _all_are_refused(c, "crash test of server1 (resource)")
    boot = c.boots()["server4"]
    c.server4.freeze()
    c.wait(lambda: c.boots()["server4"] != boot, 15, "server4 is fenced")
    c.wait_online(90)
    _ended(c, "crash-test", "lost")


def _has_only_link_0(c, node, network):
    links = c.sh(node, "corosync-cfgtool -n")
    return links.count("LINK:") == 1 and f"LINK: 0 udp (10.{network}.0." in links


def test_an_interrupted_move_of_a_link(c):
    """Wherever the move was interrupted, also between a file and its reload, the first repetition finishes it."""
    _ready(c)
    boots = c.boots()
    steps = (("Adding the spare", "grep -q ring1_addr"), ("Deleting the old", "! grep -q ring0_addr"),
             ("Adding the new", "grep -q ring0_addr"), ("Sending updated", "! grep -q ring1_addr"))
    for number, (line, is_written) in enumerate(steps, 83):
        for node in c.nodes:
            c.sh(node, f"ip address add 10.{number}.0.1{node[-1]}/24 dev eth0")
        move = f"cluster link update 0 server1=10.{number}.0.11 server4=10.{number}.0.14"
        daemon = c.sh("server1", "systemctl show --value -p MainPID duet-admind")
        _at_line(c, "server1", move, line, f"until {is_written} {CONF} || [ ! -e /proc/$!/exe ]; do :; done; "
                                           f"kill -KILL {daemon}; wait $! || true")
        c.duet("server1", move)
        for node in c.nodes:
            c.wait(partial(_has_only_link_0, c, node, number), 10, f"only the new link on {node} after '{line}'")
    expect(c.boots() == boots, "a node was fenced")
