# SPDX-License-Identifier: Apache-2.0
"""A rolling upgrade from the packages of the first release."""

import contextlib
import itertools
import json
import threading
from concurrent.futures import ThreadPoolExecutor

from harness.runner import PAUSE, expect
from harness.watch import Watch
from lab import debs, released


@contextlib.contextmanager
def _committing(c):
    """Both nodes take turns to commit during the block. Yields the list of the attributes that were acknowledged."""
    acknowledged, done = [], threading.Event()

    def commit():
        for number, node in enumerate(itertools.cycle(c.nodes)):
            if done.wait(0.3):
                return
            if c.duet(node, f"node attribute server1 load{number}=1", check=False).returncode == 0:
                acknowledged.append(f"load{number}")
    with ThreadPoolExecutor(1) as pool:
        work = pool.submit(commit)
        try:
            yield acknowledged
        finally:
            done.set()
        work.result()


def _config(c, node):
    """(the configuration without what the load has written, the names of that)"""
    config = json.loads(c.duet(node, "config --output-format=json").stdout)
    attributes = config["nodes"][0]["attributes"]
    load = {name for name in attributes if name.startswith("load")}
    for name in load:
        del attributes[name]
    return config, load


def _history(c, node):
    """Without commit 1, the empty configuration: it is derived from corosync.conf, and no version stores it."""
    commits = json.loads(c.duet(node, "history -n 1000 --output-format=json").stdout)["commits"]
    return {(commit["hash"], commit["command"]) for commit in commits if commit["commit"] > 1}


def _furnish(c):
    """The group, a resource on the other node with a failure, and a constraint."""
    c.ready("server1")
    c.duet("server1", "resource defaults resource-stickiness=100")
    c.duet("server1", "resource create extra ocf:labtest:Puppet op monitor interval=1s --disabled")
    c.duet("server1", "constraint location extra prefers server4=500")
    c.duet("server1", "resource enable extra --wait=30")
    c.sh("server4", "rm /run/puppet/extra/running")
    c.wait(lambda: c.failed_actions() and c.where("extra") == "server4", 10, "extra has failed and runs again")


def _changes(c):
    return [entry for node in c.nodes for entry in c.puppet_log(node) if entry[2] != "monitor"]


def _upgrade(c, node, acknowledged):
    before = {unit: c.unit_start(node, unit) for unit in ("duetd", "duet-execd")}
    c.install(node, debs.make(c.build_dir).files["duet"])
    c.wait(lambda: all(c.unit_start(node, unit) != was for unit, was in before.items()), 10, f"new daemons on {node}")
    c.wait_online(20)
    count = len(acknowledged)
    c.wait(lambda: len(acknowledged) >= count + 4, 20, f"both nodes commit after the upgrade of {node}")


def test_rolling_upgrade(c):
    """Under requests and commits, nothing is restarted or fenced, and no request, commit or failure count is lost."""
    c.fresh(packages=released.packages())
    expect(c.duet("server1", "help alerts", check=False).returncode != 0, "this is not the first release")
    _furnish(c)
    debs.make(c.build_dir)
    config, failures = _config(c, "server1")[0], c.failed_actions()
    history = _history(c, "server1")
    boots, fencings, served, changes = c.boots(), c.fencings(), c.unit_start("server1"), _changes(c)
    with Watch(c) as watch, _committing(c) as acknowledged:
        _upgrade(c, "server4", acknowledged)
        refused = c.duet("server4", "resource clone extra", check=False)
        expect(refused.returncode != 0 and "upgrade" in refused.stderr, f"a clone beside the old node: {refused}")
        _upgrade(c, "server1", acknowledged)
        seen = watch.stop(2)
    failed = [request for request in seen.requests if request[2] != "ok"]
    expect(not failed and seen.gap() < PAUSE, f"failed requests: {failed[:5]}; longest pause: {seen.gap():.3f} s")
    expect((c.unit_start("server1"), _changes(c), len(seen.pictures)) == (served, changes, 1), "something restarted")
    expect((c.boots(), c.fencings()) == (boots, fencings), "a node was fenced")
    for node in c.nodes:
        now, load = _config(c, node)
        expect(load >= set(acknowledged), f"{node} has lost {set(acknowledged) - load}")
        expect({key: now[key] for key in config} == config, f"{node}: the configuration has changed: {now}")
        kept = [(one["resource"], one["node"], one["action"]) for one in c.failed_actions(node)]
        expect(kept == [(one["resource"], one["node"], one["action"]) for one in failures], f"{node}: {kept}")
        expect(len(history) > 5 and history <= _history(c, node), f"{node} has lost {history - _history(c, node)}")
    c.duet("server1", "resource clone extra --wait=30")
    c.server1.crash()
    c.wait_served("server4")


test_rolling_upgrade.own_lab = True
