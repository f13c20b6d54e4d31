# SPDX-License-Identifier: Apache-2.0
"""A rolling upgrade from the packages of the last release and the way back, with failovers at each step; and the
refusal of the release before it."""

import contextlib
import itertools
import json
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from harness.cluster import Failure
from harness.roles import wait_promoted
from harness.runner import expect
from harness.watch import Watch
from lab import debs, released
from lab.settings import LabError

COMMITS_KEPT = 100
TOO_OLD, LAST = released.RUN
FIX = f"upgrade to {LAST.version} first"
STARTUP_WAIT = 15
BEYOND_ALL_WAITS = 45  # longer than STARTUP_WAIT, and than the 30 s for which a duetd may be silent


@contextlib.contextmanager
def _committing(c, label):
    """Both nodes take turns to commit during the block. Yields the list of the attributes that were acknowledged."""
    acknowledged, done = [], threading.Event()

    def commit():
        for number, node in enumerate(itertools.cycle(c.nodes)):
            if done.wait(0.3):
                return
            if c.duet(node, f"node attribute server1 load-{label}-{number}=1", check=False).returncode == 0:
                acknowledged.append(f"load-{label}-{number}")
    with ThreadPoolExecutor(1) as pool:
        work = pool.submit(commit)
        try:
            yield acknowledged
        finally:
            done.set()
        work.result()


def _config(c, node):
    """Returns (the configuration without the attributes that the load has written, their names)."""
    config = json.loads(c.duet(node, "config --output-format=json").stdout)
    attributes = config["nodes"][0]["attributes"]
    load = {name for name in attributes if name.startswith("load")}
    for name in load:
        del attributes[name]
    return config, load


def _history(c, node):
    """The node's commits except commit 1, the empty configuration, which comes from corosync.conf and isn't stored."""
    commits = json.loads(c.duet(node, "history -n 1000 --output-format=json").stdout)["commits"]
    return {(commit["commit"], commit["hash"], commit["command"]) for commit in commits if commit["commit"] > 1}


def _furnish(c):
    """Creates the group, a resource on the other node, a constraint, and a promotable clone."""
    c.ready("server1")
    c.duet("server1", "resource defaults resource-stickiness=100")
    c.duet("server1", "resource create extra ocf:labtest:Puppet op monitor interval=1s --disabled")
    c.duet("server1", "constraint location extra prefers server4=500")
    c.duet("server1", "resource enable extra --wait=30")
    c.duet("server1", "resource create state ocf:heartbeat:Stateful promotable notify=true --wait=30")


def _changes(c):
    return [entry for node in c.nodes for entry in c.puppet_log(node) if entry[2] != "monitor"]


def _install(c, node, package, acknowledged):
    before = {unit: c.unit_start(node, unit) for unit in ("duetd", "duet-execd")}
    c.install(node, package)
    c.wait(lambda: all(c.unit_start(node, unit) != was for unit, was in before.items()), 10, f"new daemons on {node}")
    c.wait_online(20)
    count = len(acknowledged)
    c.wait(lambda: len(acknowledged) >= count + 4, 20, f"both nodes commit after the installation on {node}")


def _version(c, node):
    return c.duet(node, "--version").stdout.split()[1]


def _package(c):
    return debs.make(c.build_dir).files["duet"]


def _failures(c, node):
    return [(one["resource"], one["node"], one["action"]) for one in c.failed_actions(node)]


def _install_unnoticed(c, node, package, version):
    """Under requests and commits, nothing is restarted or fenced, and no request, commit or failure count is lost."""
    c.wait_started("extra", "server4")
    c.clean_up("server1", "extra")
    c.wait_settled()
    c.sh("server4", "rm /run/puppet/extra/running")
    c.wait(lambda: c.failed_actions() and c.where("extra") == "server4", 10, "extra has failed and runs again")
    config, earlier = _config(c, "server1")
    failures, histories = _failures(c, "server1"), {name: _history(c, name) for name in c.nodes}
    boots, fencings, served, changes = c.boots(), c.fencings(), c.unit_start("server1"), _changes(c)
    with Watch(c) as watch, _committing(c, f"{node}-{version}") as acknowledged:
        _install(c, node, package, acknowledged)
        seen = watch.stop(2)
    expect(_version(c, node) == version, f"{node} has version {_version(c, node)}")
    seen.check_undisturbed()
    expect((c.unit_start("server1"), _changes(c), len(seen.pictures)) == (served, changes, 1), "something restarted")
    expect((c.boots(), c.fencings()) == (boots, fencings), "a node was fenced")
    for name, history in histories.items():
        now, load = _config(c, name)
        expect(load >= {*earlier, *acknowledged}, f"{name} has lost {earlier.union(acknowledged) - load}")
        expect({key: now[key] for key in config} == config, f"{name}: the configuration has changed: {now}")
        expect(_failures(c, name) == failures, f"{name}: {_failures(c, name)}")
        kept = _history(c, name)
        due = {commit for commit in history if commit[0] > max(kept)[0] - COMMITS_KEPT}
        expect(len(due) > 5 and due <= kept, f"{name} has lost {due - kept}")


def _fail_over(c, lost, step):
    """A power cut of the active node. The survivor fences it, serves and commits; the other rejoins and catches up."""
    survivor = c.other(lost)
    c.wait_served(lost)
    boot = c.boots()[survivor]
    with Watch(c) as watch:
        c.nodes[lost].crash()
        watch.wait_served(30)
        c.wait_served(survivor)
        seen = watch.stop(1)
    seen.check_exclusive()
    expect(seen.fenced(c.nodes[lost].spec.domain), f"{lost} was not fenced")
    wait_promoted(c, "state-clone", survivor)
    c.wait(lambda: c.duet(survivor, f"node attribute {survivor} survived={step}", check=False).returncode == 0, 30,
           f"{survivor} commits")
    if not c.nodes[lost].is_on():
        c.nodes[lost].start()
    c.wait_online(60)
    c.duet(survivor, "resource cleanup")
    c.wait_settled()
    newest = [json.loads(c.duet(node, "history -n 1 --output-format=json").stdout)["commits"] for node in c.nodes]
    expect(newest[0][0]["hash"] == newest[1][0]["hash"], f"the nodes differ: {newest}")
    expect(c.boots()[survivor] == boot, f"{survivor} was fenced")


def _planned_work_succeeds(c):
    """Each version leads a roll-out and a report of both nodes, and the old one leads the reboot of the new one."""
    config = "/etc/haproxy/haproxy.cfg"
    for node in c.nodes:
        c.sh(node, f"(cat {config}; echo '# from {node}') >/root/draft")
        c.duet(node, "rollout haproxy.cfg /root/draft")
        ends = {c.sh(name, f"tail -1 {config}") for name in c.nodes}
        expect(ends == {f"# from {node}"}, f"the files end with {ends}")
        c.duet(node, "report /root/mixed.tar.gz")
        listed = c.sh(node, "tar -tf /root/mixed.tar.gz")
        expect(all(f"{name}/" in listed for name in c.nodes), listed)
    c.wait_settled()
    boot, fencings = c.boots()["server4"], c.fencings()
    c.duet("server1", "node reboot server4", timeout=180)
    expect(c.boots()["server4"] != boot and c.fencings() == fencings, "server4 has not rebooted, or was fenced")


def _step(c, node, package, version):
    """Changes the version of one node. Then each node takes over from the other; server1 serves before and after."""
    versions = {name: _version(c, name) for name in c.nodes} | {node: version}
    _install_unnoticed(c, node, package, version)
    # 0.6.0 would never open a gate. The upgraded node opens it for what the older version has started.
    c.wait(lambda: ("duet-gate" in c.sh(node, "systemctl show -P DropInPaths haproxy")) == (version != "0.6.0"), 10,
           f"the gate of {node} follows its version")
    c.sh("server1", "systemctl restart haproxy && systemctl is-active haproxy")
    for lost in ("server1", "server4"):
        _fail_over(c, lost, f"{node}-{version}")
    expect({name: _version(c, name) for name in c.nodes} == versions, f"the versions are not {versions}")


def test_upgrade_from_the_last_release_and_back(c):
    """One node at a time is upgraded, and then downgraded, without an outage. At each step, either node takes over."""
    last = released.packages(LAST)
    new, old = (_package(c), debs.current_version()), (last.files["duet"], LAST.version)
    c.fresh(packages=last)
    _furnish(c)
    c.pair()
    c.duet("server1", "cluster enable --all")
    _step(c, "server4", *new)
    doctor = c.duet("server4", "doctor", check=False).stdout
    expect("install the newer version on both" in doctor, doctor)
    _planned_work_succeeds(c)
    _step(c, "server1", *new)
    # The same order makes the other mixed pair, in which the serving node is the newer one.
    _step(c, "server4", *old)
    _step(c, "server1", *old)


def _too_old_pair(c):
    c.fresh(packages=released.packages(TOO_OLD))
    _furnish(c)
    c.pair()
    c.duet("server1", f"property set startup-fence-wait={STARTUP_WAIT}s")
    c.duet("server1", "cluster enable --all")
    c.wait_settled()


@contextlib.contextmanager
def _unharmed(c):
    """During the block, no request fails, haproxy is not restarted, and no node is fenced."""
    before = c.boots(), c.fencings(), c.unit_start("server1")
    with Watch(c) as watch:
        yield
        seen = watch.stop(1)
    seen.check_undisturbed()
    expect((c.boots(), c.fencings(), c.unit_start("server1")) == before, "a node was fenced, or haproxy restarted")


def _install_last(c, node):
    c.install(node, released.packages(LAST).files["duet"])
    c.wait_online(60)


def _expect_refused_package(c, node, reason):
    before = _version(c, node), c.unit_start(node, "duetd")
    try:
        said = "it installs: " + c.install(node, _package(c))
    except (Failure, LabError) as refusal:
        said = str(refusal)
    expect(reason in said and FIX in said, said)
    expect((_version(c, node), c.unit_start(node, "duetd")) == before, "the refused package has changed something")
    expect("install ok installed" in c.sh(node, "dpkg --status duet"), "the package is left half installed")


def _expect_refused_join(c, new):
    old = c.other(new)
    headline = f" - {old} runs an older version of duet ({TOO_OLD.version}) and cannot join; on {old}, {FIX}"
    c.wait(lambda: headline in c.text_status(new), 60, f"{new} names the way out", 0.5)
    c.wait(lambda: FIX in c.duet(old, "why health", check=False).stdout, 60, f"{old} names the way out", 0.5)
    for words in ("doctor", "cluster sync"):
        done = c.duet(new, words, check=False)
        expect(done.returncode != 0 and FIX in done.stdout + done.stderr, f"{words}: {done}")
    time.sleep(BEYOND_ALL_WAITS)  # nothing may happen


def test_an_older_idle_node_is_refused(c):
    """The packages refuse first. One that cannot learn the peer's version installs, and then the join is refused."""
    _too_old_pair(c)
    changes = _changes(c)
    with _unharmed(c):
        _expect_refused_package(c, "server1", f"this node runs the cluster with duet {TOO_OLD.version}")
        _install_last(c, "server1")
        _expect_refused_package(c, "server1", f"server4 runs an older version of duet ({TOO_OLD.version})")
        hangs = '#!/bin/sh\n[ "$1" != status ] || exec sleep 600\nPATH=/usr/sbin:/usr/bin exec duet "$@"\n'
        c.server1.write("/usr/local/sbin/duet", hangs, 0o755)
        c.install("server1", _package(c))
        c.sh("server1", "rm /usr/local/sbin/duet")
        _expect_refused_join(c, "server1")
        _install_last(c, "server4")
    expect(_changes(c) == changes, "the resource on server4 was stopped or moved")


def test_an_older_active_node_is_refused(c):
    """A stopped node takes the package. It cannot join the older one, also not after a power cut of both."""
    _too_old_pair(c)
    with _unharmed(c):
        c.duet("server4", "cluster stop")
        said = c.install("server4", _package(c))
        expect("Upgrade it before you start the cluster here" in said, said)
        c.duet("server4", "cluster start")
        _expect_refused_join(c, "server4")
    with ThreadPoolExecutor() as pool:  # together, or the second node has time to fence the first
        list(pool.map(lambda node: node.crash(), c.nodes.values()))
    c.wait(lambda: not any(node.is_on() for node in c.nodes.values()), 30, "both off")
    for node in c.nodes.values():
        node.start()
    boots, fencings = c.boots(), c.fencings()
    with Watch(c) as watch:
        _expect_refused_join(c, "server4")
        watch.stop(1).check_exclusive()
    expect((c.boots(), c.fencings()) == (boots, fencings), "a node was fenced")
    _install_last(c, "server1")
    c.wait_settled()


def test_a_stopped_pair_skips_a_version(c):
    """Both nodes take the package, and the pair serves with the configuration that it had."""
    _too_old_pair(c)
    config = _config(c, "server1")[0] | {"schema": "duet.config/2"}
    c.duet("server1", "cluster stop --all")
    for node in c.nodes:
        c.install(node, _package(c))
    c.duet("server1", "cluster start --all --wait")
    c.wait(lambda: c.where("haproxy") is not None, 60, "haproxy runs")
    c.wait_served(c.where("haproxy"))
    now = _config(c, "server4")[0]
    expect({key: now[key] for key in config} == config, f"the configuration has changed: {now}")


for _test in (test_upgrade_from_the_last_release_and_back, test_an_older_idle_node_is_refused,
              test_an_older_active_node_is_refused, test_a_stopped_pair_skips_a_version):
    _test.own_lab = True
