# SPDX-License-Identifier: Apache-2.0
"""`duet simulate --cib` beside Debian's crm_simulate, on generated configurations with history.
There are 500 of them, and no nodes."""

import subprocess
import tempfile
from pathlib import Path

from harness.predictions import Scheduler, difference, duets_facts
from harness.runner import expect

CASES = 500

# The cases in which Duet differs on purpose, and exactly how, keyed by a phrase of `duet help pcs-differences`.
DELIBERATE = {
    "'stop' for an instance of a clone": {
        108: "+a1@n1 promoted, -stop a1@n1",
        125: "+d1@n1, -stop d1@n1",
        161: "+b1@n1, -stop b1@n1",
        186: "+a1@n2, -stop a1@n2",
        291: "+a1@n2 promoted, +b@n1, -stop a1@n2, -stop b@n1",
        390: "+b1@n2, -stop b1@n2",
    },
    "'block' for db": {
        134: "+d@n2, -stop d@n2",
        260: "+a2@n1, -stop a2@n1",
        287: "+d2@n2, -stop d2@n2",
        347: "+c1@n1, +c1@n2 promoted, -stop c1@n1, -stop c1@n2",
    },
    "'ignore' never counts": {
        129: "+c1@n2, -stop c1@n2",
        191: "+a1@n2, -stop a1@n2",
        192: "+b1@n2, -stop b1@n2",
        250: "+b1@n1, -stop b1@n1",
        424: "+c1@n1 promoted, +c1@n2, -c1@n2 promoted, -stop c1@n1",
        472: "+a1@n1, -a1@n1 promoted, +a1@n2 promoted, -stop a1@n2",
    },
    "do nothing for an unmanaged resource": {
        66: "+a1@n1, +b@n1, -fence n1, +stop c1@n1, +stop c2@n1",
        100: "+a@n1, -a@n2, -stop a@n1",
    },
    "never pushes db off": {
        234: "+a@n1, -a@n2, -c1@n1, +c1@n2, +d1@n1, -d1@n2, +d2@n1, -d2@n2, -stop a@n1, +stop c1@n1, "
             "-stop d1@n1, -stop d2@n1",
        468: "-b1@n1, +b1@n2, -b2@n1, +b2@n2, +c@n1, -c@n2, -stop b1@n2, -stop b2@n2, +stop c@n2",
    },
    "never pulls db away": {
        479: "+a@n1, -a@n2, -stop a@n1",
    },
    "is restarted when db stops on its node": {
        176: "+stop d1@n1",
    },
}


def test_same_as_crm_simulate(c):
    """The same placement, roles, stops and fencings, or a listed difference."""
    program = Path(c.build_dir, "cli/duet")
    listed = subprocess.run([program, "help", "pcs-differences"], capture_output=True, text=True, check=True).stdout
    faults = [f"the help does not say: {words}" for words in DELIBERATE if words not in " ".join(listed.split())]
    expected = {case: text for cases in DELIBERATE.values() for case, text in cases.items()}
    with tempfile.TemporaryDirectory() as folder:
        scheduler, path = Scheduler(folder), Path(folder, "case.xml")
        for case in range(CASES):
            path.write_bytes(scheduler.case(case))
            found = difference(scheduler.facts(path.read_bytes()), duets_facts(program, path))
            if found != expected.get(case, ""):
                faults.append(f"case {case}: {found or 'no difference'}; expected: {expected.get(case, 'none')}")
    expect(not faults, "\n".join(faults))


test_same_as_crm_simulate.own_lab = test_same_as_crm_simulate.slow = True
