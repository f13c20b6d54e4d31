# SPDX-License-Identifier: Apache-2.0
"""From two machines that have the programs and no cluster to a fenced pair: as the manual says, and in the words of the
tutorial, those of pcs 0.9 and those since 0.10.
The installation begins on stock machines. The README's `tools/demo up` is typed too."""

import os
import re
import shlex
import subprocess
import time

from harness import checkers, manual
from harness.runner import expect, figure
from harness.terminal import Terminal
from harness.watch import Watch
from lab import fencehost, stock
from lab.build import ROOT
from lab.settings import VIP

PASSWORD = "s3cret of both"
PAGE = "docs/start/virtual-machines.md"
RESOURCES = [  # command, words that `status` must show afterwards
    ("property set stonith-enabled=false", ["No resources"]),
    (f"resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=30s",
     ["VIP\t(ocf:heartbeat:IPaddr2):\t Started server"]),
    ("resource create haproxy systemd:haproxy op monitor interval=60s",
     ["haproxy\t(systemd:haproxy):\t Started server"]),
    ("resource group add hagroup VIP haproxy", ["Resource Group: hagroup:"]),
    ('stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" op monitor interval=30s',
     ["vmfence\t(stonith:fence_xvm):\t Started server"]),
    ("property set stonith-enabled=true", ["Health: OK"]),
]
OLD = {"auth": "cluster auth server1 server4", "setup": "cluster setup --name TestCluster server1 server4"}
NEW = {"auth": "host auth server1 server4", "setup": "cluster setup TestCluster server1 server4"}


def test_the_readmes_way(c):
    """At most 3 commands from the installed programs to a cluster, at most 8 to the fenced pair; no file is edited.
    The machines are as Debian leaves them."""
    for name in c.nodes:
        c.sh(name, "rm /etc/cluster/fence_xvm.key")
        c.wait(lambda name=name: c.sh(name, "systemctl is-active corosync haproxy | xargs") == "active active", 30,
               f"the packaged services run on {name}")
        expect(c.sh(name, "hostname") == f"{name}.{stock.DOMAIN}", c.sh(name, "hostname"))
        expect("Nodes:            1" in c.sh(name, "corosync-quorumtool -s"), "no ring of one node")
        c.sh(name, manual.command(PAGE, "systemctl stop"))
    for words in ("status", "cluster start", "cluster start --all", "cluster enable", "cluster config"):
        done = c.duet("server1", words, check=False)
        expect(done.returncode != 0 and "Fix:  duet init " in done.stderr, f"{words} without a cluster: {done.stderr}")
    checkers.observe(c)
    follow_the_set_up(c)
    running = [name for name in c.nodes if c.sh(name, "systemctl is-active haproxy", check=False) == "active"]
    expect(running == [c.where("haproxy")], f"haproxy runs on {running}")


test_the_readmes_way.machines = test_the_readmes_way.stock = True


def follow_the_set_up(c):
    """Runs the manual's commands of Duet, up to a fenced pair with haproxy. Returns their number."""
    commands, formed = [], None
    with manual.Page(c, PAGE) as page:
        while page.left:
            line = page.left[0].command
            expect("no groups" not in page.step(), "the key controls every guest")
            commands += [line] if line.startswith("duet") else []
            if formed is None and c.is_online("server1") and c.is_online("server4"):
                formed = len(commands)
    expect(len(commands) <= 8, f"{len(commands)} commands")
    expect(commands[-1] == "duet doctor", "the set-up does not end with doctor")
    expect(formed is not None and formed <= 3, f"a cluster after {formed} commands")
    c.duet("server1", "doctor")
    c.wait_settled()
    c.wait(lambda: c.where("haproxy"), 20, "haproxy started")
    return len(commands)


def test_init_does_all_of_it(c):
    """`duet init` alone, with all that it can be told, ends with a fenced pair that serves; again changes nothing."""
    c.sh("server4", "rm /etc/cluster/fence_xvm.key")
    code = c.duet("server4", "token").stdout.strip()
    words = (f"init TestCluster server4 --token={code} --fence-map=server1:Node1;server4:Node4 "
             f"--vip={VIP}/24 --service=haproxy")
    began = time.monotonic()
    c.duet("server1", words)
    c.wait(lambda: c.where("haproxy"), 20, "haproxy started")
    figure("duet init to a served page", time.monotonic() - began, 20)
    c.wait_settled()
    expect(c.resource("VIP")["agent"] == "ocf:duet:IPaddr2", c.text_status("server1"))
    last = c.duet("server1", "history -n 1").stdout
    again = c.duet("server1", words)
    expect("server4: Already authorized" in again.stdout and "Error" not in again.stderr, again.stdout + again.stderr)
    expect(c.duet("server1", "history -n 1").stdout == last, "the second time made a commit")
    c.server1.write("/etc/systemd/system/web@.service", "[Service]\nExecStart=/bin/sleep infinity\n")
    shown = c.duet("server1", "init TestCluster server4 --service=web@80 --dry-run").stdout
    expect("create web-80 " in shown and "systemd:web@80" in shown, shown)


test_init_does_all_of_it.machines = True


def test_a_new_fence_key(c):
    """`stonith key rotate` gives both nodes and the host a new key; `stonith test` proves the way from both nodes."""
    def digests():
        return {c.duet(name, "stonith key show-digest").stdout for name in c.nodes}

    c.ready("server1")
    code = c.duet("server4", "token").stdout.strip()
    c.duet("server1", f"cluster auth server4 --token={code}")
    before = digests()
    offered = shlex.split(c.duet("server1", "stonith key rotate HOST").stdout)
    expect(digests() == before, "the nodes have changed before the host")
    done = fencehost.set_up(c.lab.settings, c.journal, offered[1:])
    expect(done.returncode == 0, f"exit {done.returncode}\n{done.stdout}{done.stderr}")
    after = digests()
    expect(len(after) == 1 and after != before, f"{before} became {after}")
    tested = c.duet("server1", "stonith test").stdout
    print(tested, flush=True)
    for name in c.nodes:
        steps = rf"{name}: host and key \d+ ms, list of machines \d+ ms, Node1 on \d+ ms, Node4 on"
        expect(re.search(steps, tested), tested)


def authorize(c, words):
    """The tutorial's first command on a terminal: one question about the other machine, then user and password."""
    with Terminal(c.nodes["server1"], ["duet", *shlex.split(words)]) as terminal:
        terminal.answer("(yes/no)? ", "yes")
        terminal.answer("Username: ", "hacluster")
        terminal.answer("Password: ", PASSWORD, hidden=True)
        code, text = terminal.finish()
    expect(code == 0, f"{words}: exit {code}\n{text}")
    expect(PASSWORD not in text, "the password is shown")
    for name in c.nodes:
        expect(f"{name}: Authorized" in text, f"{words} says:\n{text}")
    again = c.duet("server1", words)
    expect(again.stdout == "server1: Already authorized\nserver4: Already authorized\n", again.stdout)


def run_tutorial(c, spelling):
    """Every command with what it prints and what `status` shows after it."""
    for name in c.nodes:
        c.sh(name, f"echo 'hacluster:{PASSWORD}' | chpasswd")
    authorize(c, spelling["auth"])
    began = time.monotonic()
    done = c.duet("server1", spelling["setup"])
    figure("cluster setup", time.monotonic() - began, 3)
    with open(os.path.join(ROOT, "tests", "golden", "cli", "cluster", "setup.txt"), encoding="utf-8") as golden:
        expect(done.stdout == golden.read(), f"cluster setup says:\n{done.stdout}")
    began = time.monotonic()
    done = c.duet("server1", "cluster start --all --wait")
    figure("cluster start --all --wait", time.monotonic() - began, 6)
    lines = done.stdout.splitlines()
    expect(sorted(lines[:2]) == ["server1: Starting Cluster...", "server4: Starting Cluster..."], done.stdout)
    expect(sorted(lines[2:]) == ["server1: Started", "server4: Started"], done.stdout)
    done = c.duet("server1", "cluster enable --all")
    expect(sorted(done.stdout.splitlines()) == ["server1: Cluster Enabled", "server4: Cluster Enabled"], done.stdout)
    expect("Online: [ server1 server4 ]" in c.duet("server1", "status").stdout, "not both are online")
    expect(c.duet("server1", "verify", check=False).returncode == 78, "verify is content without a fence device")
    for command, shown in RESOURCES:
        c.duet("server1", command)
        for text in shown:
            c.wait(lambda text=text: text in c.duet("server4", "status").stdout, 20, f"after {command}: {text}")


def test_tutorial_old_words(c):
    """The tutorial in the spelling of pcs 0.9."""
    run_tutorial(c, OLD)


test_tutorial_old_words.machines = True


def test_tutorial_new_words(c):
    """The same two machines after `cluster destroy`, in the spelling since pcs 0.10."""
    c.duet("server1", "cluster destroy --all --yes")
    for name in c.nodes:
        left = c.sh(name, "ls /etc/corosync/corosync.conf /etc/corosync/authkey", check=False)
        expect(left == "", f"{name} still has {left}")
    c.duet("server1", "host deauth")
    c.duet("server4", "host deauth")
    checkers.forget_cluster(c)
    run_tutorial(c, NEW)


def test_stop_and_start(c):
    """`cluster stop` of the active node moves the group first and fences nobody; `start` brings the node back."""
    active = "server1"
    c.ready(active)
    other, kills = c.other(active), c.fencings()
    code = c.duet(active, "token").stdout.strip()
    c.duet(other, f"cluster auth {active} --token={code}")
    done = c.duet(active, "cluster stop", timeout=120)
    for daemon in ("duetd", "corosync"):
        expect(f"{active}: Stopping Cluster ({daemon})...\n" in done.stdout, done.stdout)
    c.wait_started("haproxy", other)
    c.guarded("cluster stop", "would stop", other)
    c.duet(other, f"cluster start {active} --wait=30")
    c.wait_online()
    expect(c.fencings() == kills, "a node was fenced")


def test_init_extends_a_serving_pair(c):
    """`duet init` adds a check and a second service, and converts the group: one commit each, and no restart."""
    def commits():
        return c.duet("server1", "history").stdout.count("init TestCluster")

    c.ready("server1")
    for node in c.nodes.values():
        node.write("/etc/systemd/system/second.service", "[Service]\nExecStart=/bin/sleep infinity\n")
    started, before = c.unit_start("server1"), commits()
    with Watch(c) as watch:
        for made, options in enumerate((f"--vip={VIP}/24 --service=haproxy --check-url=tcp://127.0.0.1:80",
                                        f"--vip={VIP.rpartition('.')[0]}.101/24 --service=second",
                                        "--service=haproxy --on-both"), 1):
            for name in c.nodes:
                c.duet(name, f"init TestCluster {c.other(name)} {options} --wait=30")
            expect(commits() == before + made, f"{options}: {commits() - before} commits so far")
        seen = watch.stop(0.5)
    expect({word for _, _, word in seen.requests} == {"ok"}, "a request has failed")
    expect(len(seen.held("server1")) == 1 and c.unit_start("server1") == started, "the first service was restarted")
    expect(c.where("second") and c.where("second") == c.where("VIP2"), "the second service is not with its address")
    c.sh("server4", "systemctl is-active haproxy")


test_init_extends_a_serving_pair.fresh = True


def test_init_tells_of_a_service_that_needs_its_address(c):
    """The conversion of a service that ends without its address fails, and the printed way back restores failover."""
    address = f"{VIP.rpartition('.')[0]}.102"
    c.ready("server1")
    for node in c.nodes.values():
        node.write("/etc/systemd/system/bound.service", "[Service]\nExecStart=/bin/sh -c "
                   f"'sleep 1; ip address show to {address} | grep -q . && exec sleep infinity'\n")
    c.duet("server1", f"init TestCluster server4 --vip={address}/24 --service=bound --wait=30")
    done = c.duet("server1", "init TestCluster server4 --service=bound --on-both", check=False)
    way_back = done.stderr.partition("undo the change: ")[2]
    expect(done.returncode == 1 and way_back, f"exit {done.returncode}: {done.stderr}")
    c.sh("server1", f"set -e; {way_back.strip()}; duet status wait")
    target = c.other(c.where("bound"))
    c.duet("server1", f"resource move bound-group {target} --wait=30")
    c.wait(lambda: c.sh(target, "pgrep -fx 'sleep infinity'", check=False), 10, "the service has found its address")


test_init_tells_of_a_service_that_needs_its_address.fresh = True


def test_the_demo_starts_as_typed(c):
    """The README's command starts the demo for root without sudo. It prints no warning, and no hint that needs sudo."""
    with open(os.path.join(ROOT, "README.md"), encoding="utf-8") as page:
        program, *words = re.search(r"(?m)^    (.*demo up)$", page.read())[1].split()
    expect(program == "tools/demo", f"the README's command begins with {program}")
    environment = {name: value for name, value in os.environ.items() if not name.startswith("SUDO_")}

    def demo(*arguments):
        return subprocess.run([program, "--id", f"{c.lab.settings.id}d", *arguments], cwd=ROOT, env=environment,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=900, check=False)

    try:
        done = demo(*words, "--build", c.build_dir)
    finally:
        demo("down")
    expect(done.returncode == 0 and " says: web" in done.stdout, f"exit {done.returncode}\n{done.stdout}")
    expect(not re.search(r"(?i)warning|Fix:|sudo", done.stdout), done.stdout)


test_the_demo_starts_as_typed.own_lab = True
