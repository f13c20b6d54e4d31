# SPDX-License-Identifier: Apache-2.0
"""`duet crash-test`: what it says about a fail-over agrees with what client, sampler and fence host saw.
On containers; also what it refuses."""

import json

from harness.runner import expect, figure
from harness.watch import Watch
from lab.settings import VIP

# Both ask every 10 ms, so each knows the two ends of a gap to 10 ms: 20 ms between them. The rest is for a busy machine
# that lets one of them wait.
AGREE = 0.05


def _drill(c, target, method, options=""):
    """One drill with the active node as target; the report, and what was seen from outside."""
    c.ready(target)
    c.pair()
    observer, before = c.other(target), c.fencings()
    with Watch(c) as watch:
        done = c.duet(observer, f"crash-test {target} --method={method} --probe=http://{VIP}/ {options} --yes "
                                "--output-format=json", check=False, timeout=300)
        seen = watch.stop(1)
    expect(done.returncode == 0, f"{method}: exit {done.returncode}: {done.stdout}{done.stderr}")
    report = json.loads(done.stdout)["drills"][0]
    seen.check_exclusive()
    wanted = {node: report["fenced"].count(name) for node, name in (("Node1", "server1"), ("Node4", "server4"))}
    # A machine without power was found off: that is a fencing, but the host did not switch it off.
    fenced = {node: max(c.fencings()[node] - before[node], bool(seen.fenced(node))) for node in before}
    expect(fenced == wanted, f"{method}: the report has {wanted}, the fence host {fenced}")
    figure(f"drill {method}: longest gap, as clients see it", seen.gap())
    figure(f"drill {method}: report and client differ by", abs(report["probe"]["longest_gap_ms"] / 1000 - seen.gap()),
           AGREE)
    return report


def test_power_cut(c):
    """A power cut: PASS, the node that watched serves, and the report is kept there."""
    report = _drill(c, "server1", "poweroff")
    expect(report["fenced"] == ["server1"] and report["stopped"] == ["VIP", "haproxy"], f"{report}")
    expect(c.where("haproxy", "server4") == "server4", "server4 does not serve")
    expect("server1 poweroff  PASS" in c.duet("server4", "crash-test --list").stdout, "the report is not kept")


def test_faults_of_a_machine_that_stays_up(c):
    """Network cut, daemons frozen, corosync killed: the node is fenced once and is back."""
    for target, method in (("server1", "network"), ("server4", "freeze"), ("server1", "corosync")):
        expect(_drill(c, target, method)["fenced"] == [target], f"{method}: {target} was not fenced once")


def test_faults_without_fencing(c):
    """duetd killed: nothing is interrupted. A resource killed: it is started again."""
    expect(_drill(c, "server1", "duetd")["stopped"] == [], "duetd took something with it")
    for resource in ("haproxy", "VIP"):
        report = _drill(c, "server1", "resource", f"--resource={resource}")
        expect(report["served"], f"{resource} was not started again")


def test_without_a_local_duetd(c):
    """A machine that reaches no duetd of its own watches through duet-admind."""
    c.ready("server1")
    c.pair()
    said = c.sh("server4", "unshare --mount sh -ec 'mount --bind /run/duet /mnt; mount -t tmpfs -o mode=755 none "
                           "/run/duet; cd /mnt; for socket in admind*; do touch /run/duet/$socket; "
                           "mount --bind $socket /run/duet/$socket; done; "
                           "duet crash-test server1 --method=resource --resource=haproxy --yes'",
                timeout=120)
    expect("PASS" in said, said)


def test_refusals(c):
    """No kernel panic in a container, no drill on the own node, none while something is wrong already."""
    c.ready("server1")
    c.pair()
    boots = c.boots()
    for words, why in (("server1 --method=sysrq --dry-run", "this machine is a container"),
                       ("server4 --method=poweroff --yes", "server4 is this node"),
                       ("server1 --method=poweroff", "add --yes")):
        done = c.duet("server4", f"crash-test {words}", check=False)
        expect(done.returncode == 107 and why in done.stderr, f"{words}: {done.returncode} {done.stderr}")
    c.duet("server4", "property set maintenance-mode=true")
    done = c.duet("server4", "crash-test server1 --method=poweroff --yes", check=False)
    c.duet("server4", "property set maintenance-mode=false")
    expect(done.returncode == 107 and "cluster is unhealthy" in done.stderr, f"{done.returncode} {done.stderr}")
    expect(c.boots() == boots, "a node went down")
