# SPDX-License-Identifier: Apache-2.0
"""In each state in which Duet waits for an administrator, the command that it prints brings the service back.
And lone-start needs none."""

import re
import time

from harness import links
from harness.runner import expect
from lab import fencehost

COMMAND = re.compile(r"(?:: |')((?:duet|systemctl) [^'\n]*)")


def _advice(c, state, about="hagroup", node="server1"):
    """Waits until `duet why` describes the state with these words; returns its commands in their order."""
    deadline = time.monotonic() + 40
    while state not in (text := c.duet(node, f"why {about}", check=False).stdout) or not COMMAND.search(text):
        expect(time.monotonic() < deadline, f"no advice for '{state}':\n{text}")
        time.sleep(0.2)
    return [command for command in COMMAND.findall(text) if not command.startswith("duet why")]


def _follow(c, command, on="server1"):
    expect(c.sh("server1", "systemctl is-active haproxy", check=False) != "active", f"served before: {command}")
    c.sh(on, command + " --yes" * command.startswith("duet"))
    # The status may still show what ran before a maintenance.
    c.wait(lambda: c.sh("server1", "systemctl is-active haproxy", check=False) == "active", 30, "haproxy runs", 0.2)
    c.wait_served("server1")


def _boot_alone(c):
    """Both nodes lose power, and server1 returns."""
    c.server1.freeze()
    c.server4.crash()
    c.server1.destroy()
    c.server1.start()
    c.server1.wait_booted()


def _lone_advice(c):
    c.ready("server1")
    _boot_alone(c)
    advice = _advice(c, "unblock")
    expect(advice == ["duet quorum unblock", "duet stonith fence server4", "duet stonith confirm server4"], str(advice))
    return advice


def test_switches(c):
    """An administrator has stopped the service, or its management."""
    c.ready("server1")
    stop = "; systemctl stop haproxy"
    for cause, state in (("resource disable hagroup", "disabled"),
                         ("property set stop-all-resources=true", "stop-all-resources"),
                         ("property set maintenance-mode=true" + stop, "not managed"),
                         ("node maintenance server1" + stop, "not managed"),
                         ("resource meta hagroup is-managed=false" + stop, "not managed"),
                         ("node standby --all", "standby"),
                         ("resource ban hagroup server1 --force", "keeps")):
        c.sh("server1", f"duet {cause}; duet status wait 20; true")
        _follow(c, _advice(c, state)[0])


def test_failures(c):
    """A start has failed on both nodes, on-fail has stopped or blocked the resource, or its stop has failed."""
    c.ready("server1")
    for action, policy, state in (("start", "restart", "Nothing will change"), ("monitor", "stop", "on-fail=stop"),
                                  ("monitor", "block", "on-fail=block"), ("stop", "restart", "its stop failed")):
        c.duet("server1", f"resource create job ocf:labtest:Puppet op monitor interval=1s on-fail={policy} "
                          "op stop on-fail=block --wait=20")
        for name in c.nodes:
            fault = "" if action == "monitor" else f"echo 1 >{action}.exit; "
            c.sh(name, f"mkdir -p /run/puppet/job; cd /run/puppet/job && {{ {fault}rm -f running; }}")
        command = _advice(c, state, "job")[0]
        for name in c.nodes:
            c.sh(name, "rm -f /run/puppet/job/*.exit")
        expect(c.where("job") is None, f"job runs in spite of: {state}")
        c.sh("server1", command)
        c.wait(lambda: c.where("job"), 20, f"job runs after: {command}")
        c.duet("server1", "resource delete job")


def test_active_twice(c):
    """With multiple-active=block, a resource is found on both nodes."""
    c.ready("server1")
    running = "/run/puppet/twice/running"
    for name in c.nodes:
        c.sh(name, f"mkdir -p /run/puppet/twice; touch {running}")
    c.duet("server1", "resource create twice ocf:labtest:Puppet meta multiple-active=block")
    c.sh("server1", _advice(c, "active on two nodes", "twice")[0])
    c.wait(lambda: c.where("twice"), 20, "it is started")
    expect(sum(c.sh(name, f"ls {running}", check=False) == running for name in c.nodes) == 1, "not one copy")


def test_left_running(c):
    """The other node has left with the group unmanaged, and has then lost it."""
    c.ready("server4")
    c.duet("server1", "resource unmanage hagroup")
    c.sh("server4", "systemctl stop duetd")
    c.duet("server1", "resource manage hagroup")
    advice = _advice(c, "left running")
    expect(advice[0] == "duet cluster start", str(advice))
    c.server4.crash()
    _follow(c, advice[1])


def test_stopped_cluster(c):
    """The cluster was stopped on both nodes, and the first to start waits for the other."""
    c.ready("server1")
    c.duet("server4", "cluster stop")
    c.duet("server1", "cluster stop --force")
    c.sh("server1", COMMAND.search(c.duet("server1", "status", check=False).stderr.replace(":  ", ": ")).group(1))
    _follow(c, _advice(c, "unblock", "server4")[0], on="server4")


def test_lone_boot_and_startup_wait(c):
    """The health of a lone node is UNKNOWN. Once unblocked it shows its wait, and how to end that."""
    advice = _lone_advice(c)
    check = c.duet("server1", "status --check", check=False)
    expect(check.returncode == 3 and "not running" not in check.stdout, check.stdout)
    c.sh("server1", advice[0] + " --yes")
    _follow(c, _advice(c, "fencing starts in")[0])


def test_lone_boot_and_fence(c):
    """After a lone boot, fencing the peer is enough to start the service."""
    _follow(c, _lone_advice(c)[1])


def test_lone_boot_and_confirm(c):
    """After a lone boot, a manual fence confirmation is enough to start the service."""
    _follow(c, _lone_advice(c)[2])


def test_failed_and_cancelled_fencing(c):
    """The advice is to fence, and only then to confirm. Back again, the fenced node knows of that failover."""
    c.ready("server4")
    c.duet("server1", "stonith update vmfence timeout=2")
    fencehost.stop(c.journal)
    c.server4.crash()
    advice = _advice(c, "could not be fenced")
    expect(advice == ["duet stonith fence server4", "duet stonith confirm server4"], str(advice))
    c.duet("server1", "stonith cancel server4")
    expect(_advice(c, "not confirmed to be off: the host") == advice, "other advice after the cancellation")
    fencehost.start(c.lab.settings, c.journal)
    _follow(c, advice[0])
    c.wait_online(60)
    expect("server4 was fenced after" in c.text_status("server4"), c.text_status("server4"))
    c.duet("server1", "stonith update vmfence timeout=")


def test_lone_commits_fork(c):
    """Each node has committed a change while the other was off."""
    c.ready("server1")
    c.duet("server1", "resource ban hagroup server4")
    fencehost.stop(c.journal)
    for name, other in (("server1", "server4"), ("server4", "server1")):
        c.nodes[other].crash()
        if not c.nodes[name].is_on():
            c.nodes[name].start()
            c.nodes[name].wait_booted()
        c.wait(lambda: c.try_status(name) and c.is_online(name, name) and c.node_state(other, name)["unclean"], 20,
               f"{other} is lost", 0.2)
        c.duet(name, f"stonith confirm {other} --yes")
        c.duet(name, f"node attribute {name} rack=1")
    fencehost.start(c.lab.settings, c.journal)
    c.server1.start()
    c.server1.wait_booted()
    _follow(c, _advice(c, "to be discarded", "health", "server4")[0], on="server4")


def test_lone_start(c):
    """After a power loss of both, one node serves by itself. Behind a lasting cut the node that was fenced starts
    alone, and leaves its peer off."""
    c.ready("server1")
    said = c.duet("server1", "property set lone-start=true startup-fence-wait=3s priority-fencing-delay=2s").stderr
    expect("will power its peer off" in said, said)
    _boot_alone(c)
    c.wait_served("server1")
    c.ready("server1")
    c.wait_heartbeats()
    before = c.fencings()
    with links.dropping(c, "udp dport 5405-5412"):
        c.wait(lambda: not c.server1.is_on(), 60, "server1 is fenced in its turn", 0.2)
        c.wait_served("server4")
        time.sleep(5)  # long enough for a wrong power-on
        expect(not c.server1.is_on(), "server1 was powered on again")
        expect(c.fencings() == {name: count + 1 for name, count in before.items()}, f"{before}, then {c.fencings()}")
    c.ready("server4")


test_lone_start.fresh = True
