# SPDX-License-Identifier: Apache-2.0
"""The life of a pair of stock machines under client load: no routine step fences a node or counts as a failure.
Package upgrades, a certificate hook, reboots, a rename, new addresses and a replaced node."""

from functools import partial

from harness import checkers, replacement
from harness.runner import expect, figure
from harness.watch import Watch
from lab import debs, stock
from lab.settings import VIP
from lab.watch import PAUSE

NEW_ADDRESSES = {"server1": "10.78.0.11", "server4": "10.78.0.14"}
SWITCHOVER = 8  # seconds


def _serving(c):
    running = [name for name in c.nodes if c.runs_haproxy(name)]
    expect(len(running) == 1, f"haproxy runs on {running}")
    return running[0]


def _processes(c, node, program):
    return c.boots()[node], c.sh(node, f"pidof {program}", check=False)


def _token(c):
    return "--token=" + c.duet("server4", "token").stdout.strip()


def _set_up(c):
    for name in c.nodes:
        c.wait(lambda name=name: c.sh(name, "systemctl is-active corosync haproxy | xargs") == "active active", 30,
               f"the packaged services run on {name}")
        c.sh(name, "systemctl disable --now haproxy")
    checkers.observe(c)
    c.duet("server1", f"init TestCluster server4 {_token(c)} --fence-map=server1:Node1;server4:Node4 "
                      f"--vip={VIP}/24 --service=haproxy")
    c.wait(lambda: c.where("haproxy"), 20, "haproxy started")
    c.wait_settled()


def _on_each_node(script, c):
    """Runs the script on the serving node first, so that a step that moves the service affects it twice."""
    first = _serving(c)
    for name in (first, c.other(first)):
        c.sh(name, script, timeout=120)
        c.wait_settled(60)


def _upgrade(package):
    """The nodes reach no mirror, so this runs the scripts that dpkg runs for an upgrade."""
    scripts = f"/var/lib/dpkg/info/{package}"
    return partial(_on_each_node, f"set -e; export DPKG_MAINTSCRIPT_PACKAGE={package} DPKG_MAINTSCRIPT_NAME=postinst;"
                                  f"version=$(dpkg-query -W -f '${{Version}}' {package});"
                                  f"{scripts}.prerm upgrade $version; {scripts}.postinst configure $version")


def _upgrade_duet(c):
    for name in c.nodes:
        c.install(name, debs.make(c.build_dir).files["duet"])
        c.wait_settled(60)


def _reboots(c):
    for _ in c.nodes:
        name = _serving(c)
        boot = c.boots()[name]
        c.sh(name, "systemctl start --no-block --job-mode=replace-irreversibly reboot.target")
        c.wait(lambda: c.boots()[name] != boot, 60, f"{name} has shut down")
        c.nodes[name].wait_booted()
        c.wait_settled(60)


def _rename(c):
    c.sh("server1", f"hostname lb1.{stock.DOMAIN}; hostname >/etc/hostname")
    c.duet("server4", "cluster node rename server1 lb1")


def _add_address(c, name):
    c.sh(name, f"ip address add {NEW_ADDRESSES[name]}/24 dev eth0")


def _move(c):
    for name in c.nodes:
        _add_address(c, name)
    c.duet("server1", "cluster link update 0 lb1={server1} server4={server4}".format(**NEW_ADDRESSES))


def _replace(c):
    c.sh("server4", "systemctl start --no-block --job-mode=replace-irreversibly poweroff.target")
    c.wait(lambda: not c.server4.is_on(), 60, "server4 is off")
    replacement.reinstall(c, "server4")
    _add_address(c, "server4")
    c.duet("server1", f"cluster node replace server4 {_token(c)}", timeout=180)


def _switch_over(c):
    c.duet("server4", "node standby lb1 --safe --wait=30")
    c.duet("server1", "node unstandby")
    expect(_serving(c) == "server4", "the new machine does not serve")


# Name, action, the program that must get a new process on the serving node, and the longest wait of a client.
STEPS = [
    ("upgrade of haproxy", _upgrade("haproxy"), "haproxy", PAUSE),
    ("upgrade of corosync", _upgrade("corosync"), "corosync", SWITCHOVER),
    ("upgrade of Duet", _upgrade_duet, "duetd", PAUSE),
    ("certificate hook", partial(_on_each_node, "systemctl try-reload-or-restart haproxy"), "haproxy", PAUSE),
    ("restart for a new library", partial(_on_each_node, "systemctl try-restart haproxy"), "haproxy", SWITCHOVER),
    ("reboots", _reboots, "duetd", SWITCHOVER),
    ("rename", _rename, None, PAUSE),
    ("new addresses", _move, None, PAUSE),
    ("replacement", _replace, None, SWITCHOVER),
    ("switchover to the new machine", _switch_over, None, SWITCHOVER),
]


def test_the_life_of_a_pair(c):
    """After each step there is one haproxy, no fencing and no failure, and the health is OK."""
    _set_up(c)
    for name, step, restarted, pause in STEPS:
        node = _serving(c)
        before = restarted and _processes(c, node, restarted)
        with Watch(c) as watch:
            step(c)
            c.wait_settled(60)
            watch.wait_served(10)
            seen = watch.stop(1)
        seen.check_exclusive()
        figure(f"pause at the {name}", seen.gap(), pause)
        expect(not restarted or _processes(c, node, restarted) != before, f"{name}: no new {restarted}")
        expect(not any(c.fencings().values()), f"{name}: fenced {c.fencings()}")
        expect(not c.failed_actions(_serving(c)), f"{name}: {c.failed_actions()}")
    counts = c.duet("server4", "resource failcount show").stdout
    expect("No failcounts" in counts, counts)


test_the_life_of_a_pair.machines = test_the_life_of_a_pair.stock = True
