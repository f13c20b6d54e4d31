# SPDX-License-Identifier: Apache-2.0
"""A rolling upgrade from the packages of each earlier release, with failovers while the pair is mixed."""

import contextlib
import itertools
import json
import threading
from concurrent.futures import ThreadPoolExecutor

from harness.roles import wait_promoted
from harness.runner import PAUSE, expect
from harness.watch import Watch
from lab import debs, released

COMMITS_KEPT = 100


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


def _furnish(c, has_clones):
    """Creates the group, a resource on the other node, a constraint, and a promotable clone if `has_clones`."""
    c.ready("server1")
    c.duet("server1", "resource defaults resource-stickiness=100")
    c.duet("server1", "resource create extra ocf:labtest:Puppet op monitor interval=1s --disabled")
    c.duet("server1", "constraint location extra prefers server4=500")
    c.duet("server1", "resource enable extra --wait=30")
    if has_clones:
        c.duet("server1", "resource create state ocf:heartbeat:Stateful promotable notify=true --wait=30")


def _changes(c):
    return [entry for node in c.nodes for entry in c.puppet_log(node) if entry[2] != "monitor"]


def _upgrade(c, node, package, acknowledged):
    before = {unit: c.unit_start(node, unit) for unit in ("duetd", "duet-execd")}
    text = c.install(node, package)
    expect("downgrading" not in text, text)
    c.wait(lambda: all(c.unit_start(node, unit) != was for unit, was in before.items()), 10, f"new daemons on {node}")
    c.wait_online(20)
    count = len(acknowledged)
    c.wait(lambda: len(acknowledged) >= count + 4, 20, f"both nodes commit after the upgrade of {node}")


def _version(c, node):
    return c.duet(node, "--version").stdout.split()[1]


def _failures(c, node):
    return [(one["resource"], one["node"], one["action"]) for one in c.failed_actions(node)]


def _upgrade_unnoticed(c, node):
    """Under requests and commits, nothing is restarted or fenced, and no request, commit or failure count is lost."""
    c.wait_started("extra", "server4")
    c.clean_up("server1", "extra")
    c.wait_settled()
    c.sh("server4", "rm /run/puppet/extra/running")
    c.wait(lambda: c.failed_actions() and c.where("extra") == "server4", 10, "extra has failed and runs again")
    config, earlier = _config(c, "server1")
    failures, histories = _failures(c, "server1"), {name: _history(c, name) for name in c.nodes}
    boots, fencings, served, changes = c.boots(), c.fencings(), c.unit_start("server1"), _changes(c)
    package = debs.make(c.build_dir).files["duet"]
    with Watch(c) as watch, _committing(c, node) as acknowledged:
        _upgrade(c, node, package, acknowledged)
        seen = watch.stop(2)
    expect(_version(c, node) == debs.current_version(), f"{node} has version {_version(c, node)}")
    failed = [request for request in seen.requests if request[2] != "ok"]
    expect(not failed and seen.gap() < PAUSE, f"failed requests: {failed[:5]}; longest pause: {seen.gap():.3f} s")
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


def _fail_over(c, lost, promotable):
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
    if promotable:
        wait_promoted(c, "state-clone", survivor)
    c.wait(lambda: c.duet(survivor, f"node attribute {survivor} survived=yes", check=False).returncode == 0, 30,
           f"{survivor} commits")
    if not c.nodes[lost].is_on():
        c.nodes[lost].start()
    c.wait_online(60)
    c.duet(survivor, "resource cleanup")
    c.wait_settled()
    newest = [json.loads(c.duet(node, "history -n 1 --output-format=json").stdout)["commits"] for node in c.nodes]
    expect(newest[0][0]["hash"] == newest[1][0]["hash"], f"the nodes differ: {newest}")
    expect(c.boots()[survivor] == boot, f"{survivor} was fenced")


def _newer_features_are_refused(c, has_clones):
    """Beside a release before 0.4.0, which has an older stream minor."""
    status = c.duet("server4", "status").stdout
    expect("server1 runs an older version of duet" in status, status)
    if not has_clones:
        refused = c.duet("server4", "resource clone extra", check=False)
        expect(refused.returncode != 0 and "upgrade" in refused.stderr, f"a clone beside the old node: {refused}")
    for command in ("node rename server4 lb4", "node rename-corosync server4 lb4", "link update 0 server4=10.77.0.24"):
        refused = c.duet("server4", f"cluster {command}", check=False)
        expect(refused.returncode != 0 and "upgrade" in refused.stderr, f"{command} beside the old node: {refused}")
    for command, name in (("node reboot server1", "node reboot"), ("node reboot server4", "node reboot"),
                          ("rollout haproxy.cfg /etc/haproxy/haproxy.cfg", "rollout"),
                          ("report /root/mixed.tar.gz", "a report of both nodes")):
        said = c.duet("server4", command, check=False).stderr
        expect("cannot handle" in said and name in said, f"{command} beside the old node: {said}")


def _planned_work_succeeds(c):
    """Each version leads a roll-out and a report of both nodes, and the old one leads the reboot of the new one."""
    config = "/etc/haproxy/haproxy.cfg"
    c.duet("server1", "resource cleanup")
    c.duet("server1", "cluster enable --all")
    c.wait_settled()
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


def _while_mixed(c, release, has_clones):
    """Tests the pair while only server4 is upgraded. server1 serves before and after."""
    expect(_version(c, "server1") != _version(c, "server4"), "the two releases report the same version")
    doctor = c.duet("server4", "doctor", check=False).stdout
    expect("install the newer version on both" in doctor, doctor)
    if release.at_least("0.4.0"):
        _planned_work_succeeds(c)
    else:
        _newer_features_are_refused(c, has_clones)
    _fail_over(c, "server1", has_clones)
    _fail_over(c, "server4", has_clones)
    expect(_version(c, "server1") != _version(c, "server4"), "the pair did not stay mixed")


def _test_of(release):
    def test(c):
        """Each node is upgraded without an outage; in between, each version takes over from the other."""
        has_clones = release.at_least("0.2.0")
        c.fresh(packages=released.packages(release))
        _furnish(c, has_clones)
        c.pair()
        _upgrade_unnoticed(c, "server4")
        _while_mixed(c, release, has_clones)
        _upgrade_unnoticed(c, "server1")
        c.duet("server1", "resource clone extra --wait=30")
        c.server1.crash()
        c.wait_served("server4")
    test.own_lab = True
    return test


globals().update({f"test_upgrade_from_{release.version}": _test_of(release) for release in released.RELEASES})
