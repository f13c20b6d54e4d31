# SPDX-License-Identifier: Apache-2.0
"""A command does all that it says or nothing: restores, interrupts, slow answers and moves."""

import json
import random
import re
import shlex
import time

from harness.runner import expect


def _export(c):
    return json.loads(c.duet("server1", "export json").stdout)


def _commit(c):
    return c.duet("server1", "history -n 1").stdout


def _runs_on(c, name):
    return [node for node in c.nodes if c.sh(node, f"ls /run/puppet/{name}/running 2>/dev/null", check=False)]


def test_large_restore(c):
    """A backup of 200 KB returns in one commit, and its history survives a restart."""
    c.ready("server1")
    for number in range(25):
        c.duet("server1", f"resource meta VIP text{number}={'x' * 8000}")
    saved = _export(c)
    c.duet("server1", "config backup /root/large.json --force")
    removal = "resource meta VIP " + " ".join(f"text{number}=" for number in range(25))
    c.duet("server1", removal)
    c.duet("server1", "config restore /root/large.json --yes")
    expect(_export(c) == saved, "the configuration differs from its backup")
    expect("text0=" in c.duet("server4", "history -n 2").stdout, "more than one commit")
    history = c.duet("server4", "history -n 28").stdout
    c.sh("server4", "systemctl restart duetd")
    c.wait_online()
    expect(c.duet("server4", "history -n 28").stdout == history, "the history has changed")
    c.duet("server4", "rollback " + str(int(re.search(r"\d+", _commit(c)).group()) - 27))
    expect("text0" not in json.dumps(_export(c)), "an old commit was not restored")


def test_backups_keep_awkward_text(c):
    """Random values come back from a backup as they were typed, on the other node too."""
    c.ready("server1")
    pieces = [*"'\"\\ \t;=#*é\U0001F600\u2028\x01\ufffe", "$(id)", "&amp;", "<a>", "\\n", "\x1b[2J", "%s"]
    for seed in range(10):
        draw = random.Random(seed)
        values = {f"n{number}": "".join(draw.choices(pieces, k=draw.randint(1, 8))) for number in range(10)}
        removal = "resource meta VIP " + " ".join(f"{name}=" for name in values)
        c.duet("server1", "resource meta VIP " + shlex.join(f"{name}={value}" for name, value in values.items()))
        for line in ("config backup /root/text.json --force", removal, "config restore /root/text.json --yes"):
            c.duet("server1", line)
        restored = json.loads(c.duet("server4", "export json").stdout)["resources"]
        expect(any(values.items() <= one["meta"].items() for one in restored), f"seed {seed}: {restored}")
    c.duet("server1", removal)


def test_restore_fails_halfway(c):
    """After an interrupt, a restart of duetd or somebody else's commit, what a restore has stopped runs again."""
    c.ready("server1")
    c.duet("server1", "config backup /root/before.json --force")
    c.duet("server1", "resource create worker ocf:labtest:Puppet --group hagroup --wait=20")
    c.sh("server1", "echo 4 >/run/puppet/worker/stop.delay")
    before = _export(c)["resources"]
    for disturbance in ("kill -TERM $!", "kill -QUIT $!", "systemctl kill -s KILL duetd",
                        "duet node attribute server1 rack=1"):
        said = c.sh("server1", ": >/var/log/puppet.log; "
                               "env --default-signal duet config restore /root/before.json --yes 2>&1 & "
                               "until grep -q 'stop begin' /var/log/puppet.log; do sleep 0.1; done; "
                               f"{disturbance}; ! wait $!")
        expect("enabled again" in said and _export(c)["resources"] == before, f"{disturbance}: {said}")
        c.wait(lambda: "start 0" in c.sh("server1", "cat /var/log/puppet.log"), 30, "worker runs again", 0.3)
        c.wait_settled()
    c.sh("server1", ": >/var/log/puppet.log; duet resource restart worker & "
                    "until grep -q 'stop begin' /var/log/puppet.log; do sleep 0.1; done; "
                    "duet resource disable worker; ! wait $!")
    expect(not _runs_on(c, "worker"), "the restart has undone somebody else's disable")
    c.duet("server1", "resource enable worker --wait=20")
    c.duet("server1", "config restore /root/before.json --yes")
    expect(not _runs_on(c, "worker"), "worker still runs")


def test_restart_of_one_instance(c):
    """`resource restart CLONE NODE` leaves the other instance alone, and no constraint behind."""
    c.ready("server1")
    c.duet("server1", "resource create worker ocf:labtest:Puppet clone --wait=20")
    before = _export(c)["constraints"]
    for node in c.nodes:
        c.sh(node, ": >/var/log/puppet.log")
    c.duet("server1", "resource restart worker-clone server4 --wait=30")
    done = [[entry[2] for entry in c.puppet_log(node) if entry[2] != "monitor" and entry[3] == "0"] for node in c.nodes]
    expect(done == [[], ["stop", "start"]] and _export(c)["constraints"] == before, str(done))
    c.duet("server1", "resource create state ocf:heartbeat:Stateful promotable --wait=30")
    c.duet("server1", "resource ban state-clone server4 --promoted --wait=30")
    before = _export(c)["constraints"]
    c.duet("server1", "resource restart state-clone server4 --wait=30")
    expect(_export(c)["constraints"] == before, "the ban of the role has changed")


def test_slow_answer(c):
    """A question is answered after duetd has closed the idle connection."""
    c.ready("server1")
    c.duet("server1", "config backup /root/before.json --force")
    c.duet("server1", "resource create worker ocf:labtest:Puppet --wait=20")
    c.sh("server1", f"(sleep 70; echo {_export(c)['name']}) | "
                    "script -qec 'duet config restore /root/before.json' /dev/null", timeout=120)
    expect(c.resource("worker") is None, "the answer was not taken")


def test_switchover_with_fixed_scores(c):
    """The role stays where it was moved although the agent favours the other node. A constraint still moves it."""
    c.ready("server1")
    for node, score in (("server1", 1000), ("server4", 1)):
        c.sh(node, "cd /usr/lib/ocf/resource.d; "
                   f"sed -E 's/(ocf_promotion_score|CRM_MASTER) -v .*/\\1 -v {score}/' heartbeat/Stateful"
                   " >labtest/Fixed; chmod 755 labtest/Fixed")

    def promoted(node):
        return f"* Promoted: [ {node} ]" in c.text_status("server1")
    c.duet("server1", "resource create keys ocf:labtest:Fixed op monitor interval=1s role=Promoted promotable --wait")
    c.wait(lambda: promoted("server1"), 30, "server1 is promoted", 0.3)
    why = c.duet("server1", "why keys", check=False).stdout
    expect("promotion scores (999)" in why, why)
    c.duet("server1", "resource move keys-clone server4 --promoted --wait=20")
    time.sleep(4)  # the agent renews its scores at each monitor, every second
    expect(promoted("server4"), c.text_status("server1"))
    c.duet("server1", "resource move-with-constraint keys-clone server1 --promoted --wait=20")
    c.duet("server1", "resource clear keys-clone --wait=20")
    expect(promoted("server1"), c.text_status("server1"))
    c.duet("server1", "resource delete keys")


def test_dry_runs_tell_the_truth(c):
    """Random commands: the dry run has the same verdict and final placement, and a refusal changes nothing."""
    c.ready("server1")
    c.duet("server1", "config backup /root/before.json --force")
    draw, names = random.Random(1), ["a", "b", "c", "d"]
    create = "resource create {0} ocf:labtest:Puppet meta resource-stickiness=50"
    forms = [create, create, create, "resource move {0}", "resource move {0} {node}", "resource delete {0}",
             "resource ban {0} {node}", "resource clear {0}", "resource disable {0}", "resource enable {0}",
             "resource group add g {0} {1}", "constraint order {0} then {1}", "resource move {0}",
             "constraint colocation add {0} with {1} {score}", "constraint colocation set {0} {1} {2}",
             "constraint location {0} prefers {node}=70"]
    places = {name: [] for name in names}
    for _ in range(120):
        line = draw.choice(forms).format(*draw.sample(names, 3), node=draw.choice(list(c.nodes)),
                                         score=draw.choice(["INFINITY", "-INFINITY", "30"]))
        before = _commit(c)
        for typed in (line, line + " --force"):  # the second only after a refusal by the guard
            dry, real = (c.duet("server1", typed + more, check=False) for more in (" --dry-run", ""))
            told = f"{typed}: {dry.stdout}{dry.stderr}, then {real.stdout}{real.stderr}"
            expect(dry.returncode == real.returncode and (real.returncode == 0 or _commit(c) == before), told)
            if real.returncode != 107:
                break
        for verb, name, node in re.findall(r"^(Start|Stop) (\w) (\w+)$", dry.stdout, re.MULTILINE):
            places[name] = [node] if verb == "Start" else []
        c.duet("server1", "status wait 30")
        seen = {name: _runs_on(c, name) for name in names}
        expect(seen == places, f"{told}: expected {places}, seen {seen}")
    c.duet("server1", "config restore /root/before.json --yes")
