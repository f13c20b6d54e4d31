# SPDX-License-Identifier: Apache-2.0
"""The lab itself: a second one beside the first, and nothing left behind, also after kill -9 of the script."""

import contextlib
import os
import signal
import subprocess
import sys
import tempfile
import time

from harness.lives import Lives
from harness.runner import expect
from harness.traces import traces
from lab import hypervisor, procs
from lab.build import ROOT
from lab.lab import Lab, LabError

SECOND = "second"
UP = """
import sys
sys.path.insert(0, sys.argv[1])
from lab.lab import Lab
lab = Lab(sys.argv[2])
lab.up(lab.lock())
"""
MAKE_ROOT = """
import sys
sys.path.insert(0, sys.argv[1])
from lab import rootfs
rootfs.CACHE = sys.argv[2]
rootfs.ensure("base")
"""


def test_killed_while_the_root_is_made(_):
    """kill -9 of the script while it makes the nodes' file system: nothing goes on that would fill or mount it."""
    with tempfile.TemporaryDirectory() as cache:
        def at_work():
            return procs.run(["pgrep", "-f", f"^[^ ]*perl .*mmdebstrap .*{cache}/"], check=False).stdout.split()
        with subprocess.Popen([sys.executable, "-B", "-c", MAKE_ROOT, os.path.join(ROOT, "tools"), cache]) as script:
            try:
                procs.wait_until(lambda: len(at_work()) > 1, 60, "mmdebstrap has forked", 0.1)
            finally:
                script.kill()
        procs.wait_until(lambda: not at_work(), 5, "mmdebstrap has ended", 0.1)


def _expect_nothing_left(before):
    """The kernel removes what has been killed a moment after `down` has returned."""
    with contextlib.suppress(LabError):
        procs.wait_until(lambda: traces(SECOND) <= before, 2, "nothing is left")
    left = traces(SECOND) - before
    expect(not left, f"left behind: {sorted(left)}")


def test_second_lab_and_nothing_left(c):
    """A second lab beside this one has its own nodes; its `down` leaves nothing, and this lab does not notice."""
    before, boots = traces(SECOND), c.boots()
    lab = Lab(SECOND)
    journal = lab.lock()
    try:
        lab.up(journal)
        lab.wait_corosync(30)
        expect(lab.node("server1").init() != c.server1.init(), "both labs name the same node")
        lab.node("server4").freeze()
        lab.node("server1").crash()
    finally:
        lab.down()
    _expect_nothing_left(before)
    expect(c.boots() == boots, "a node of the first lab was restarted")
    c.wait_online(5)


def test_repair_after_kill(c):
    """The script is killed with SIGKILL at several points of `up`; the next `down` removes all that it made."""
    before = traces(SECOND)
    for moment in (0.15, 0.3, 0.45, 0.7, 1.2):
        child = subprocess.Popen([sys.executable, "-c", UP, os.path.join(ROOT, "tools"), SECOND],
                                 stderr=subprocess.DEVNULL)
        time.sleep(moment)
        child.kill()
        child.wait()
    lab = Lab(SECOND)
    lab.lock()
    lab.down()
    _expect_nothing_left(before)
    c.wait_online(5)


def test_container_without_a_parent(c):
    """A container that libvirt has lost sight of ends with its lab, and no node of another lab does."""
    boots, lab = c.boots(), Lab(SECOND)
    hypervisor.make_partition(lab.settings, lab.lock())
    root = "/sys/fs/cgroup/pids" if os.path.isdir("/sys/fs/cgroup/pids") else "/sys/fs/cgroup"  # version 1 or 2
    group = f"{root}/{lab.settings.cgroup}.partition/lost"
    os.makedirs(group, exist_ok=True)
    parent = subprocess.Popen(["unshare", "--pid", "--net", "--kill-child", "sleep", "60"], stderr=subprocess.DEVNULL)
    try:
        init = procs.wait_until(lambda: procs.children(parent.pid), 5, "the container")[0]
        with open(f"{group}/cgroup.procs", "w", encoding="ascii") as members:
            members.write(str(init))
        lab.down()
        expect(procs.start_time(init) is None, "it lives on")
    finally:
        parent.kill()
        parent.wait()
    expect(c.boots() == boots, "a node of the first lab was restarted")


def test_a_double_life_is_heard(c):
    """Started by hand on one node after the other, the resource Life lives once; on both at once, that is heard."""
    agent = "/usr/lib/ocf/resource.d/labtest/Life"
    running = set()
    with Lives(c) as lives:
        for order in (("server1 start", "server1 stop", "server4 start", "server4 stop"),
                      ("server1 start", "server4 start", "server1 stop", "server4 stop")):
            expect(not lives.doubles(), f"heard twice, lived once: {lives.doubles()}")
            for step in order:
                node, action = step.split()
                c.sh(node, f"{agent} {action}")
                (running.add if action == "start" else running.remove)(node)
                done = c.now()
                c.wait(lambda: running <= {life.node for life in lives.heard() if life.last > done}, 1,
                       f"{step}: each running resource is heard")
        expect([life.node for life in lives.heard()] == ["server1", "server4"] * 2, f"heard: {lives.heard()}")
        expect(len(lives.doubles()) == 1, f"lived twice, heard: {lives.doubles()}")


def test_killed_container_is_off_before_it_is_reaped(_c):
    """The observer's power state: a container is off once nothing in it can run, even if its init still exists."""
    with subprocess.Popen(["unshare", "--pid", "--kill-child", "sleep", "60"]) as outer:
        init = procs.wait_until(lambda: procs.children(outer.pid), 5, "the container's init")[0]
        with subprocess.Popen(["nsenter", f"--target={init}", "--pid", "sleep", "60"]) as entered:
            try:
                procs.wait_until(lambda: procs.children(entered.pid), 5, "a second process in the container")
                entered.send_signal(signal.SIGSTOP)  # it cannot reap its child, for which init then waits
                expect(procs.container_can_run(init), "a running container counts as off")
                os.kill(init, signal.SIGKILL)
                procs.wait_until(lambda: not procs.container_can_run(init), 5, "the killed container is off")
                expect(procs.start_time(init), "init is gone, so the test shows nothing")
            finally:
                entered.kill()
                outer.kill()
