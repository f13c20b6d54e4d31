# SPDX-License-Identifier: Apache-2.0
"""`duet cluster take-over` and `hand-back` on a pair that pcs has set up, as the manual describes them.
With the haproxy group and with PostgreSQL; also the removal of Pacemaker."""

import itertools
import json
import re
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from benchmarks.bench import Bench, PacemakerPair
from harness.roles import wait_promoted
from harness.runner import ROOT, expect
from harness.watch import Watch
from lab import debs
from lab.database import AGENTS_PATH, Database, Writer


def pacemaker_pair(c, database=False):
    PacemakerPair(c.lab).up(c.journal, None, database)
    c.sh("server1", "pcs resource defaults update resource-stickiness=100; pcs cluster enable --all")


def install_duet(c):
    for node in c.nodes:
        c.sh(node, "systemctl disable --now pcsd", timeout=200)  # pcsd may ignore SIGTERM
        c.install(node, debs.make(c.build_dir).files["duet"])
    for node in c.nodes:
        c.wait(lambda node=node: "duet-admind" in c.sh(node, "ss -Hnltp 'sport = 2224'"), 20, "duet-admind listens")
    c.pair()


def _units(c, unit):
    return {c.sh(node, f"systemctl is-active {unit}; systemctl is-enabled {unit}", check=False) for node in c.nodes}


def _expect_in_charge(c, manager, other):
    expect(_units(c, manager) == {"active\nenabled"}, f"{manager}: {_units(c, manager)}")
    expect(all(state.endswith("\ndisabled") and not state.startswith("active") for state in _units(c, other)),
           f"{other}: {_units(c, other)}")
    properties = c.sh("server1", "cibadmin -Q -o crm_config" if manager == "pacemaker" else "duet property")
    expect("maintenance-mode" not in properties and "duet-takeover" not in properties, properties)
    for node in c.nodes if manager == "pacemaker" else ():
        expect(not c.sh(node, "find /run/systemd/generator -name zz-duet-gate.conf"), f"{node} still has the gate")


def _expect_one_manager_at_a_time(c):
    """By systemd's records on both nodes, Pacemaker and duetd never ran at the same time."""
    steps = []
    for node in c.nodes:
        for line in c.sh(node, "journalctl -q -o json _PID=1 UNIT=pacemaker.service UNIT=duetd.service").splitlines():
            entry = json.loads(line)
            if entry.get("JOB_TYPE") == "start" or (entry.get("JOB_TYPE"), entry.get("JOB_RESULT")) == ("stop", "done"):
                steps.append((int(entry["__REALTIME_TIMESTAMP"]), entry["UNIT"], node, entry["JOB_TYPE"]))
    running = set()
    for _, unit, node, job in sorted(steps):
        (running.add if job == "start" else running.discard)((unit, node))
        expect(len({name for name, _ in running}) <= 1, f"both managers ran: {sorted(steps)}")
    expect(len({step[1] for step in steps}) == 2, f"the journals lack a manager: {steps}")


def _take_over(c, check=True):
    return c.duet("server1", "cluster take-over --yes", check=check, timeout=400)


def _expect_way_back(c, cause):
    failed = _take_over(c, check=False)
    expect(failed.returncode != 0 and cause in failed.stderr and "Pacemaker is in charge again" in failed.stderr,
           failed.stderr)
    expect(_units(c, "pacemaker") == {"active\nenabled"}, f"pacemaker: {_units(c, 'pacemaker')}")


def test_haproxy_group(c):
    """Takeovers that are refused or fail, one that succeeds, and the way back: no restart and no failed request."""
    pacemaker_pair(c)
    c.sh("server1", "pcs resource create marker ocf:labtest:Puppet op monitor interval=1h --wait=60", timeout=90)
    active = c.wait(Bench(c.lab, None, None).active, 60, "Pacemaker serves").name
    install_duet(c)
    boots, served = c.boots(), c.unit_start(active)
    with Watch(c) as watch:
        c.sh("server1", "pcs constraint ticket add site marker loss-policy=freeze")
        refused = _take_over(c, check=False)
        expect(refused.returncode == 65 and "ticket" in refused.stderr, refused.stderr)
        c.sh("server1", "pcs constraint ticket remove site marker; crm_resource --wait")
        preview = c.duet("server1", "cluster take-over --dry-run --yes").stdout
        expect(f"haproxy stays on {active}" in preview, "no preview")
        expect(c.duet("server1", "cluster take-over", check=False).returncode == 107, "no confirmation is needed")
        on_trial = c.duet("server1", "cluster take-over --yes --confirm-within=1min", check=False)
        expect(on_trial.returncode == 64, on_trial.stderr)
        _expect_in_charge(c, "pacemaker", "duetd")

        for node in c.nodes:
            c.sh(node, "rm -f /run/puppet/marker/running")  # Pacemaker's next monitor is an hour away
        _expect_way_back(c, "marker is not where Pacemaker had it")
        c.sh("server1", "crm_resource --wait", timeout=120)
        _expect_in_charge(c, "pacemaker", "duetd")

        _take_over(c)
        _expect_in_charge(c, "duetd", "pacemaker")
        c.wait_served(active)
        c.duet("server4", "cluster hand-back --yes", timeout=400)
        _expect_in_charge(c, "pacemaker", "duetd")
        _take_over(c)
        seen = watch.stop(2)
    seen.check_undisturbed()
    expect((c.unit_start(active), c.boots(), len(seen.pictures)) == (served, boots, 1), "something was restarted")
    _expect_one_manager_at_a_time(c)
    c.nodes[active].crash()
    c.wait_served(c.other(active))
    c.wait_online(60)


def test_duetd_cannot_start(c):
    """Pacemaker gets the resources back when duetd fails on one node."""
    pacemaker_pair(c)
    active = c.wait(Bench(c.lab, None, None).active, 60, "Pacemaker serves").name
    install_duet(c)
    served = c.unit_start(active)
    c.sh("server4", "echo DUETD_OPTIONS=--no-such-option >/etc/default/duetd")
    _expect_way_back(c, "duetd.service failed to start")
    _expect_in_charge(c, "pacemaker", "duetd")
    expect(c.unit_start(active) == served, "haproxy was restarted")


def test_postgresql(c):
    """Primary and standby keep their processes and lose no write; afterwards Duet switches them over."""
    pacemaker_pair(c, database=True)
    database = Database(c.lab, "pcs")
    database.set_up(synchronous=True)
    install_duet(c)

    def postmasters():
        return [c.sh(node, "head -3 /var/lib/postgresql/*/main/postmaster.pid") for node in c.nodes]
    before = postmasters()
    with Writer(c.lab, watch_roles=True, patient=True) as writer:
        _take_over(c)
        writer.wait_for_rows()
    rows = sorted(writer.acknowledged())
    expect(postmasters() == before, "PostgreSQL was restarted")
    expect(rows == list(range(rows[0], rows[-1] + 1)), "a write has failed")
    expect(not writer.saw_two_primaries() and not c.failed_actions(), c.text_status("server1"))
    _expect_one_manager_at_a_time(c)
    c.duet("server1", "resource move db-clone --promoted --wait=60")
    wait_promoted(c, "db-clone", "server4", 60)
    c.wait_started("dbip", "server4")
    stored = {int(row) for row in database.sql(c.server4, "select id from rows").split()}
    expect(stored >= set(rows), "rows are lost")


def _interrupt(c, command, line, node="server1"):
    """Kills the command as soon as it has printed `line`."""
    c.sh(node, f": >/run/said; duet cluster {command} --yes >/run/said 2>&1 & "
               f"until grep -q '{line}' /run/said; do kill -0 $! || {{ cat /run/said >&2; exit 1; }}; sleep 0.02; "
               "done; kill -KILL $!", timeout=400)


def test_interruptions(c):
    """Each direction is killed at each step, and repeated on either node: nothing restarts, no attribute is lost."""
    pacemaker_pair(c, database=True)
    Database(c.lab, "pcs").set_up(synchronous=True)
    c.sh("server1", "pcs cluster enable --all; pcs property set dc-deadtime=3s; "
                    "pcs node attribute server4 old-data-status=LATEST; "
                    "pcs resource create flag ocf:pacemaker:attribute name=flag --wait=60; "
                    "attrd_updater -n note -U 'a <b>, c'", timeout=120)
    install_duet(c)
    look = (f"systemctl -q is-active duetd && {AGENTS_PATH}; "
            "head -3 /var/lib/postgresql/*/main/postmaster.pid; stat -c %y /run/opa-flag.state; "
            "for name in flag note; do crm_attribute -N $(uname -n) -l reboot -n $name -Gq; done")

    def facts():
        return [c.sh(node, look, check=False) for node in c.nodes], c.boots()
    before = facts()
    expect("a <b>, c" in before[0][0], str(before))
    steps = (("Putting Pacemaker", "Stopping duetd"), ("Stopping Pacemaker", "Starting Pacemaker"),
             ("Starting Cluster", "Waiting for Pacemaker"), ("Probing the", "Pacemaker Enabled"),
             ("Pacemaker Disabled", "Giving Pacemaker"))
    for first, (there, back) in itertools.product(c.nodes, steps):
        for command, line, managers in (("take-over", there, ("duetd", "pacemaker")),
                                        ("hand-back", back, ("pacemaker", "duetd"))):
            _interrupt(c, command, line)
            for node in (first, c.other(first)):
                said = c.duet(node, f"cluster {command} --yes", timeout=400).stderr
            expect("already" in said, f"{line}: {said}")
            _expect_in_charge(c, *managers)
            expect(facts() == before, f"{line}: {before} became {facts()}")
            if command == "take-over":
                expect("data-status" not in c.duet("server1", "export").stdout, "an agent's state is configuration")
    _expect_one_manager_at_a_time(c)


def test_abandoned_hand_back(c):
    """The attributes that an abandoned hand-back has left on one node lose against those of a later one."""
    pacemaker_pair(c)
    c.sh("server1", "pcs property set dc-deadtime=3s")
    install_duet(c)
    _take_over(c)
    for value, node in (("older", "server1"), ("old", "server1"), ("new", "server4")):
        c.duet(node, "cluster start --all --wait=60")
        c.duet(node, "cluster enable --all")
        c.duet(node, "property set maintenance-mode=false")
        c.sh("server1", f"{AGENTS_PATH}; crm_attribute -N server1 -l forever -n note -v {value}")
        _interrupt(c, "hand-back", "Stopping duetd", node)
        c.wait(lambda: _units(c, "duetd") == {"inactive\ndisabled"}, 60, "duetd has stopped", 0.5)
    c.duet("server1", "cluster hand-back --yes", timeout=400)
    _expect_in_charge(c, "pacemaker", "duetd")
    note = c.sh("server1", "crm_attribute -N server1 -l forever -n note -Gq")
    expect(note == "new", note)


def test_hand_back_is_repeated_while_duetd_ends(c):
    """A repeated hand-back has reached duetd, which the interrupted one then stops. The question holds it that long."""
    pacemaker_pair(c)
    c.sh("server1", "pcs property set dc-deadtime=3s")
    install_duet(c)
    _take_over(c)
    for name, node in c.nodes.items():
        node.write("/run/systemd/system/duetd.service.d/slow.conf", "[Service]\nExecStopPost=/bin/sleep 5\n")
        c.sh(name, "systemctl daemon-reload")
    answer = "until systemctl show -P SubState duetd | grep -q stop-post; do sleep 0.1; done; echo pacemaker"
    with ThreadPoolExecutor(1) as beside:
        repeated = beside.submit(c.sh, "server4", f"({answer}) | script -qfec 'duet cluster hand-back' /run/asked",
                                 timeout=400)
        c.wait(lambda: c.sh("server4", "grep 'gives the resources back' /run/asked", check=False), 30, "the question")
        _interrupt(c, "hand-back", "Stopping duetd")
        repeated.result()
    _expect_in_charge(c, "pacemaker", "duetd")
    _expect_one_manager_at_a_time(c)


def test_dlm_is_imported_and_named_at_the_hand_back(c):
    """Duet takes over a DLM clone that pcs has created. The clone is disabled, because containers have no DLM."""
    pacemaker_pair(c)
    install_duet(c)
    c.sh("server1", "pcs property set no-quorum-policy=freeze && pcs resource create dlm ocf:pacemaker:controld "
                    "op monitor interval=30s on-fail=fence clone interleave=true ordered=true --disabled && "
                    "crm_resource --wait", timeout=120)
    _take_over(c)
    exported = c.duet("server1", "export cmd").stdout
    expect(all(word in exported for word in ("controld", "on-fail=fence", "no-quorum-policy=freeze")), exported)
    said = c.duet("server1", "cluster hand-back --dry-run --yes").stderr
    expect("dlm_controld" in said and "standby" in said, said)


def test_dry_run_knows_the_alert_user(c):
    """An agent or a log file that only hacluster may use is found before anything is changed."""
    pacemaker_pair(c)
    install_duet(c)
    for node in c.nodes:
        c.sh(node, "install -m 700 -o hacluster /bin/true /usr/local/bin/tell; "
                   "install -m 600 -o hacluster /dev/null /var/log/told")
    c.sh("server1", "pcs alert create id=tell path=/usr/local/bin/tell; "
                    "pcs alert recipient add tell value=/var/log/told; crm_resource --wait", timeout=120)
    for complaint, repair in (("could not write", "chgrp duet-alert /var/log/told; chmod g+w /var/log/told"),
                              ("cannot be run", "install -m 755 /bin/true /usr/local/bin/tell")):
        refused = c.duet("server1", "cluster take-over --dry-run", check=False)
        expect(refused.returncode == 1 and complaint in refused.stderr, refused.stderr)
        for node in c.nodes:
            c.sh(node, repair)
    _take_over(c)


def test_removal_of_pacemaker(c):
    """The guide's commands restart nothing and leave all agents in use. On server4 the reader skips `apt-mark`."""
    pacemaker_pair(c)
    alert = "/usr/share/pacemaker/alerts/alert_file.sh.sample"
    for node in c.nodes:
        c.sh(node, "install -m 666 /dev/null /var/log/told; "
                   "apt-mark auto corosync resource-agents pacemaker-cli-utils")
    c.sh("server1", f"pcs alert create id=tell path={alert}; pcs alert recipient add tell value=/var/log/told; "
                    "pcs resource create reach ocf:pacemaker:ping host_list=127.0.0.1 attempts=1 clone --wait=60",
         timeout=120)
    active = c.wait(Bench(c.lab, None, None).active, 60, "Pacemaker serves").name
    install_duet(c)
    _take_over(c)
    before = c.unit_start(active), c.boots()
    page = Path(ROOT, "docs/start/from-pacemaker.md").read_text()
    guide = page.split("no longer need the way back")[1].split("\n## ")[0]
    commands = re.findall(r"(?m)^    (\S.*)", guide)
    for node, lines in (("server1", commands), ("server4", [line for line in commands if "apt-mark" not in line])):
        for line in lines:
            c.sh(node, f"yes | DEBIAN_FRONTEND=noninteractive {line}", timeout=300)
        c.sh(node, "test ! -e /usr/sbin/pacemakerd; test ! -e /usr/bin/ruby; : >/var/log/told")
    c.duet("server1", "resource restart reach-clone --wait=60")
    c.wait(lambda: all("reach" in c.sh(node, "cat /var/log/told") for node in c.nodes), 30, "the alert agent runs", 1)
    c.wait_settled()
    expect((c.unit_start(active), c.boots()) == before, "something was restarted")
    c.nodes[active].crash()
    c.wait_served(c.other(active), 60)
    c.wait_online(60)
    c.wait_settled()


for _test in (test_haproxy_group, test_duetd_cannot_start, test_postgresql, test_interruptions,
              test_abandoned_hand_back, test_dry_run_knows_the_alert_user, test_removal_of_pacemaker,
              test_hand_back_is_repeated_while_duetd_ends, test_dlm_is_imported_and_named_at_the_hand_back):
    _test.own_lab = _test.slow = True
