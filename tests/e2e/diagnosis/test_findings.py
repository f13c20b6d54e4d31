# SPDX-License-Identifier: Apache-2.0
"""The advice of each finding and refusal in advice_cases.py works. DUET_ADVICE=REGEX selects rows."""

import os
import re
import time

from diagnosis import advice_cases
from harness import advice, checkers
from harness.runner import expect
from lab.lab import LabError


def _begin(c):
    c.ready("server1")
    c.pair()
    c.sh("server1", "duet config --output-format=json >/root/known.json")


def _try_all(c, cases, end=advice.end_finding):
    """A row that fails costs a new lab, and does not hide the others."""
    faults = []
    _begin(c)
    for case in cases:
        name = case.code if end is advice.end_finding else case.typed
        if not re.search(os.environ.get("DUET_ADVICE", ""), name):
            continue
        print(f"    {time.strftime('%T')} {name}", flush=True)
        try:
            end(c, case)
            advice.run_steps(c, case.undo)
            c.wait_online(60)
            c.duet("server1", "config restore /root/known.json --yes")
            c.wait_settled(60)
            if c.where("haproxy") != "server1":
                c.ready("server1")
        except (AssertionError, LabError) as fault:
            faults.append(name)
            print(f"      FAILED: {fault}", flush=True)
            checkers.judge(c)
            c.fresh()
            _begin(c)
    expect(not faults, f"the advice has failed for: {faults}")


def test_resources(c):
    """Findings about resources and the configuration."""
    _try_all(c, advice_cases.RESOURCES)


def test_machines(c):
    """Findings about units, agents and the network."""
    _try_all(c, advice_cases.MACHINES)


def test_fencing(c):
    """Findings about fence devices."""
    _try_all(c, advice_cases.FENCING)


def test_nodes(c):
    """Findings about nodes and corosync."""
    _try_all(c, advice_cases.NODES)


def test_refusals(c):
    """Mistakes in the first commands on a serving pair."""
    _try_all(c, advice_cases.REFUSALS, advice.end_refusal)


def test_setting_up(c):
    """Mistakes on the way from two machines to a pair."""
    for case in advice_cases.SETTING_UP:
        (advice.end_finding if isinstance(case, advice.Case) else advice.end_refusal)(c, case)
        advice.run_steps(c, case.undo)


test_setting_up.machines = True
