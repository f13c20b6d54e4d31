# SPDX-License-Identifier: Apache-2.0
"""From two machines that have the programs and nothing else to a running cluster, and back.
Four commands form it, also after an interruption."""

import subprocess
import time

from harness.runner import expect, figure

CONF = "/etc/corosync/corosync.conf"
KEYS = f"sha256sum {CONF} /etc/corosync/authkey"


def _pair(c):
    code = c.duet("server4", "token").stdout.strip()
    return c.duet("server1", f"cluster auth server4 --token={code}").stdout


def _set_up(c, more=""):
    return c.duet("server1", f"cluster setup TestCluster server1 server4 {more}").stdout


def _same_files(c):
    return c.sh("server1", KEYS, check=False) == c.sh("server4", KEYS, check=False)


def _forget_files(c):
    for name in c.nodes:
        c.sh(name, f"rm -f {CONF} /etc/corosync/authkey")


def test_a_cluster_in_four_commands(c):
    """Pair, set up, start: both nodes are online. Enabled, it comes back after a boot; destroyed, nothing is left."""
    expect(_pair(c) == "server4: Authorized\n", "pairing by a code")
    began = time.monotonic()
    said = _set_up(c)
    figure("cluster setup of two nodes", time.monotonic() - began, 3)
    expect(said.endswith("server1: Succeeded\nserver4: Succeeded\nCluster has been successfully set up.\n"), said)
    expect(c.sh("server1", KEYS) == c.sh("server4", KEYS), "both nodes have the same files")
    expect(c.sh("server1", "stat -c '%U %a' /etc/corosync/authkey").strip() == "root 400", "the key is root's")

    began = time.monotonic()
    c.duet("server1", "cluster start --all --wait")
    figure("cluster start --all --wait", time.monotonic() - began, 6)
    c.wait_online(5)
    expect(c.duet("server4", "cluster enable --all").stdout == "server1: Cluster Enabled\nserver4: Cluster Enabled\n",
           "the other node may give commands, too")
    files = c.sh("server1", KEYS)
    _set_up(c)
    expect(c.sh("server1", KEYS) == files, "the same set-up again changes nothing")

    for name in c.nodes:
        c.sh(name, "systemctl --no-block poweroff")
    for node in c.nodes.values():
        c.wait(lambda node=node: not node.is_on(), 60, f"{node.name} is off")
        node.start()
    c.wait_online(60)

    c.duet("server1", "cluster stop --all")
    for name in c.nodes:
        expect(c.sh(name, "systemctl is-active corosync duetd", check=False).split() == ["inactive", "inactive"],
               f"{name} has stopped")
    c.duet("server1", "cluster destroy --all --yes")
    for name in c.nodes:
        left = c.sh(name, f"ls {CONF} /etc/corosync/authkey /var/lib/duet/* 2>/dev/null", check=False)
        expect(left == "", f"{name} still has {left}")


test_a_cluster_in_four_commands.machines = True


def test_set_up_with_the_cable_out(c):
    """A set-up that cannot reach the other node changes nothing; when it can, the next one succeeds."""
    _pair(c)
    c.server4.unplug()
    done = c.duet("server1", "cluster setup TestCluster server1 server4", check=False)
    expect(done.returncode != 0 and "server4" in done.stderr, f"exit {done.returncode}: {done.stderr}")
    expect(c.sh("server1", f"ls {CONF}", check=False) == "", "server1 was changed")
    c.server4.plug()
    _set_up(c)
    c.duet("server1", "cluster start --all --wait")
    c.wait_online(5)


test_set_up_with_the_cable_out.machines = True


def test_set_up_killed_at_any_time(c):
    """duet-admind is killed while it sets a cluster up: both nodes end with the files or neither, and the next set-up
    succeeds."""
    _pair(c)
    for delay in (0.01, 0.03, 0.06, 0.1, 0.2):
        _forget_files(c)
        c.sh("server1", "duet cluster setup TestCluster server1 server4 >/dev/null 2>&1 & "
                        f"sleep {delay}; systemctl kill -s KILL duet-admind; wait", check=False)
        c.wait(lambda: _same_files(c), 30, f"both or none after {delay} s")
    _set_up(c, "--overwrite --yes")
    c.duet("server1", "cluster start --all --wait")
    c.wait_online(5)


test_set_up_killed_at_any_time.machines = True


def _timed_set_up(c):
    _forget_files(c)
    began = time.monotonic()
    _set_up(c)
    return time.monotonic() - began


def test_set_up_with_a_full_disk(c):
    """The disk of one node takes none, or only a part, of what a set-up writes: nothing has changed on either node, and
    with room again the same command succeeds."""
    _pair(c)
    for folder, pages in (("/etc/corosync", 0), ("/etc/corosync", 1), ("/var/lib/duet-execd", 0)):
        c.sh("server4", f"cp -a {folder} /run/kept; mount -t tmpfs -o size=256k,mode=755 tmpfs {folder};"
                        f"cp -a /run/kept/. {folder}; dd if=/dev/zero of={folder}/filler bs=4k 2>/dev/null;"
                        f"truncate -s -{4 * pages}k {folder}/filler")
        done = c.duet("server1", "cluster setup TestCluster server1 server4", check=False)
        expect(done.returncode != 0 and "No space left" in done.stderr, f"{folder}: {done.returncode} {done.stderr}")
        for name in c.nodes:
            left = c.sh(name, "ls /etc/corosync", check=False).split()
            expect(not {"corosync.conf", "authkey"} & set(left) and "duet-staged" not in str(left), f"{name}: {left}")
        c.sh("server4", f"umount {folder}; rm -r /run/kept")
    _set_up(c)


test_set_up_with_a_full_disk.machines = True


def test_set_up_with_the_cable_pulled(c):
    """The cable is pulled in the middle of a set-up: both nodes end with the files or neither, and the next one
    succeeds."""
    took = min(_timed_set_up(c) for _ in range(2))
    for part in (0.4, 0.8):
        _forget_files(c)
        command = c.server1.popen(["duet", "cluster", "setup", "TestCluster", "server1", "server4"],
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        time.sleep(part * took)
        port = c.server4.unplug()
        time.sleep(3)
        c.server4.plug(port)
        said = command.communicate(timeout=60)[0]
        c.wait(lambda: _same_files(c), 30, f"both or none, cut after {part * took:.2f} s")
        error = next((line for line in said.splitlines() if line.startswith("Error: ")), None)
        expect(error is None or "server4" in error, f"it does not say which node it misses: {said}")
        found = "both" if c.sh("server1", KEYS, check=False) else "none"
        print(f"      cut after {part * took:.2f} s of {took:.2f}: {found}; {error}", flush=True)
    _set_up(c, "--overwrite --yes")
    c.duet("server1", "cluster start --all --wait")
    c.wait_online(5)
