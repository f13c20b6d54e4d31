# SPDX-License-Identifier: Apache-2.0
"""The tour of docs/start/tutorial.md, typed by a newcomer, in a demo of its own beside this lab.
Also a second `up`, a `down` that leaves nothing, and tools/record-demo."""

import os
import re
import sys
import tempfile
from xml.etree import ElementTree

from harness.runner import expect, figure
from lab import procs
from lab.build import ROOT
from lab.lab import Lab, Progress

sys.path.insert(0, os.path.join(ROOT, "tests", "docs"))

import readme_replay  # noqa: E402  pylint: disable=wrong-import-position


def test_the_tour_does_what_it_says(c):
    """Every command of the ten-minute tour runs and shows what the tutorial shows; a second `up` is quick; `down`
    leaves nothing."""
    own = os.path.join(ROOT, "build", "gate")  # which `up` would use, and bring up to date, by itself
    count, second = readme_replay.replay("readme", None if c.build_dir == own else c.build_dir)
    expect(count >= 20, "hardly any command was found")
    figure("second tools/demo up", second, readme_replay.SECOND_UP)


def test_the_recording_shows_a_failover(c):
    """tools/record-demo films the group on server1, the fencing and the group on server4, and removes its demo."""
    with tempfile.NamedTemporaryFile(suffix=".svg") as image:
        procs.run([os.path.join(ROOT, "tools", "record-demo"), "--id", "readme", "--build", c.build_dir,
                   "--output", image.name], timeout=900)
        shown = "\n".join(" ".join(group.itertext()) for group in ElementTree.parse(image).findall("{*}g"))
    expect(re.search(r"(?s)hagroup Started server1.*crash server1.*hagroup Started server4", shown),
           f"the group does not move:\n{shown}")
    for line in ("server1 lost its power", "server1 was fenced"):
        expect(line in shown, f"'{line}' is missing:\n{shown}")
    expect(not Lab("readme", Progress()).exists(), "the demo is still up")
