# SPDX-License-Identifier: Apache-2.0
"""Clones and promotable clones of unmodified agents, and the programs that those agents call.
haproxy is the clone. Stateful is the promotable one, also in metrics, alerts and a crash test."""

import json
import re

from harness.roles import promoted, wait_promoted
from harness.runner import expect, figure
from harness.watch import Watch
from lab import example, web

TOOLS = "/usr/libexec/duet/tools"
ALERT_AGENT = """#!/bin/sh
logger -t note-alert "$CRM_alert_rsc $CRM_alert_task $CRM_alert_rc $CRM_alert_target_rc"
"""


def _stateful(c):
    """Creates a clone of ocf:heartbeat:Stateful, and colocates the tutorial's group with its promoted instance."""
    c.ready("server1")
    c.duet("server1", "resource create state ocf:heartbeat:Stateful op monitor interval=2s role=Promoted "
                      "op monitor interval=3s role=Unpromoted promotable notify=true --wait=30")
    c.duet("server1", "constraint colocation add hagroup with Promoted state-clone")
    c.duet("server1", "constraint order promote state-clone then start hagroup")
    c.duet("server1", "resource move state-clone server1 --promoted --wait=30", check=False)
    wait_promoted(c, "state-clone", "server1")
    c.wait_served("server1")


def test_promotable_clone(c):
    """The group follows a switchover; with both roles banned, `why` says so; an export brings everything back."""
    _stateful(c)
    c.duet("server4", "resource move state-clone --promoted --wait=30")
    expect(promoted(c, "state-clone") == ["server4"], c.text_status("server1"))
    c.wait_served("server4")
    roles = c.sh("server1", f"{TOOLS}/crm_resource --resource state --locate").splitlines()
    expect(roles == ["resource state is running on: server1", "resource state is running on: server4 Promoted"], roles)
    c.duet("server1", "resource meta state-clone target-role=Unpromoted --wait=30", check=False)
    c.wait(lambda: not promoted(c, "state-clone"), 10, "nothing promoted")
    why = c.duet("server1", "why state-clone", check=False).stdout
    expect("target-role" in why, why)
    c.duet("server1", "resource meta state-clone target-role=")
    exported = c.duet("server1", "config --output-format json").stdout
    expect(json.loads(exported)["schema"] == "duet.config/2", exported)
    c.duet("server1", "resource delete state-clone")
    c.server1.write("/root/exported.json", exported)
    c.duet("server1", "apply -f /root/exported.json")
    c.wait(lambda: promoted(c, "state-clone") and c.where("haproxy"), 30, "promoted and served again")
    expect(not c.failed_actions(), c.text_status("server1"))


def test_promotion_after_a_power_cut(c):
    """The survivor is promoted, and the address is never on both; a restart of duetd changes no role."""
    _stateful(c)
    with Watch(c) as watch:
        c.server1.crash()
        wait_promoted(c, "state-clone", "server4")
        c.wait_served("server4")
        seen = watch.stop(1)
    seen.check_exclusive()
    figure("power cut of a promoted instance: outage", seen.gap(), 3)
    if not c.server1.is_on():
        c.server1.start()
    c.wait_online(60)
    started = c.unit_start("server4")
    c.sh("server4", "systemctl kill -s KILL duetd")
    c.wait_online(30)
    c.wait_settled()
    expect(promoted(c, "state-clone") == ["server4"] and c.unit_start("server4") == started, c.text_status("server4"))


def test_roles_in_predictions_monitoring_and_a_drill(c):
    """simulate, --dry-run, the metrics, the page, alerts and crash-test all know the promoted role."""
    _stateful(c)
    lost = c.duet("server4", "simulate --down server1").stdout
    expect("Promote state server4" in lost and "-> server4 (promoted)" in lost, lost)
    moved = c.duet("server1", "resource move state-clone --promoted --dry-run").stdout
    expect(0 <= moved.find("Demote state server1") < moved.find("Promote state server4"), moved)

    web.enable(c.lab)
    fetch = f"curl -s --retry 5 --retry-all-errors http://127.0.0.1:{web.PORT}"
    active = [line for line in c.sh("server1", f"{fetch}/metrics").splitlines()
              if 'clone="state-clone"' in line and line.endswith('status="active"} 1')]
    expect([re.search(r'role="(\w+)"', line)[1] for line in active] == ["promoted", "unpromoted"], active)
    page = c.sh("server1", f"{fetch}/")
    expect(">Promoted<" in page and ">Unpromoted<" in page, page)

    for node in c.nodes.values():
        node.write("/usr/local/bin/note-alert", ALERT_AGENT, 0o755)
    c.duet("server1", "alert create id=note path=/usr/local/bin/note-alert")
    c.sh("server1", "echo slave >$(echo /run/resource-agents/Stateful-state*)")

    def alerts():
        return c.sh("server1", "journalctl -o cat -t note-alert").splitlines()
    c.wait(lambda: {"state monitor 0 8", "state promote 0 0"} <= set(alerts()), 20, "alerts of the lost role", 0.5)
    c.duet("server1", "alert delete note")
    c.duet("server1", "resource cleanup")
    c.duet("server1", "resource move state-clone server1 --promoted --wait=30", check=False)
    c.wait_served("server1")
    c.wait_settled()

    c.pair()
    drill = c.duet("server4", "crash-test server1 --method=poweroff --yes --output-format=json", timeout=200)
    report = json.loads(drill.stdout)["drills"][0]
    expect("state" in report["stopped"] and promoted(c, "state-clone") == ["server4"], report)


def test_attributes_across_a_reboot(c):
    """A permanent attribute outlasts the boot of its node, and a transient one does not."""
    c.ready("server1")
    for lifetime in ("forever", "reboot"):
        c.sh("server4", f"{TOOLS}/crm_attribute -l {lifetime} -n for-{lifetime} -v 'a b'")
    both = {"for-forever": "a b", "for-reboot": "a b"}
    c.wait(lambda: both.items() <= c.node_state("server4")["attributes"].items(), 5, "both attributes on server1")
    c.duet("server1", "stonith fence server4", timeout=60)
    c.server4.wait_booted(40)
    c.wait_online(60)
    after = c.node_state("server4", "server4")["attributes"]
    expect(after.get("for-forever") == "a b" and "for-reboot" not in after, after)


def test_last_resort_instance(c):
    """A clone instance whose failure had server4 fenced runs there during server1's standby, and keeps running."""
    def runs_on(node):
        return bool(c.sh(node, "ls /run/puppet/twin/running", check=False))

    c.ready("server1")
    c.duet("server1", "resource create twin ocf:labtest:Puppet op monitor interval=1s on-fail=fence clone --wait=30")
    before = c.fencings()
    c.sh("server4", "rm /run/puppet/twin/running")
    c.wait(lambda: c.fencings() != before, 30, "server4 is fenced")
    c.server4.wait_booted(40)
    c.wait_online(60)
    c.duet("server1", "node standby server1 --force --wait=30")
    c.wait(lambda: runs_on("server4"), 10, "the instance on server4")
    c.duet("server1", "node unstandby server1 --wait=30")
    expect(runs_on("server1") and runs_on("server4"), c.text_status("server1"))
    why = c.duet("server1", "why health", check=False).stdout
    expect("twin runs on server4 although it has had that node fenced" in why, why)
    c.duet("server1", "resource cleanup twin")
    c.wait_settled()


def test_haproxy_as_a_clone(c):
    """examples/haproxy-pair/clone.sh: standby and a power cut move only the address."""
    c.ready("server1")
    running = c.unit_start("server1")
    c.sh("server1", f"{example.IN_NODE}/clone.sh")
    c.wait(lambda: c.sh("server4", "systemctl is-active haproxy", check=False) == "active", 10, "haproxy on server4")
    c.wait_settled()
    expect(c.unit_start("server1") == running and c.where("VIP") == "server1", c.text_status("server1"))
    waiting = c.unit_start("server4")
    with Watch(c) as watch:
        c.duet("server1", "node standby server1 --wait=30")
        seen = watch.stop(1)
    seen.check_exclusive()
    expect(c.where("VIP") == "server4" and c.unit_start("server4") == waiting, c.text_status("server4"))
    figure("haproxy as a clone, standby: outage", seen.gap(), 0.1)
    c.duet("server1", "node unstandby server1 --wait=30")
    c.duet("server1", "resource move VIP server4 --wait=30", check=False)
    with Watch(c) as watch:
        c.server4.crash()
        c.wait_started("VIP", "server1")
        seen = watch.stop(1)
    seen.check_exclusive()
    figure("haproxy as a clone, power cut: outage", seen.gap(), 1)


test_haproxy_as_a_clone.fresh = True
test_roles_in_predictions_monitoring_and_a_drill.fresh = True
