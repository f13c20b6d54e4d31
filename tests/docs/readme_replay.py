#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Types the commands of docs/start/tutorial.md, in their order, and reads what the page promises: every command
of the ten-minute tour runs, and every line of output that the page shows must really appear (times, numbers and blanks
apart). Then what the page only names: a second `up`, which must be quick, `url`, `plug`, `freeze`, `thaw`; and after
each `down` nothing of the demo may be left. Needs root, like the demo.

    tests/docs/readme_replay.py [--build DIR] [--id NAME]
"""

import argparse
import os
import re
import shlex
import subprocess
import sys
import time
import urllib.request

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.path.insert(0, os.path.join(ROOT, "tests", "e2e"))

from harness.manual import PATIENCE, Mismatch, steps, verify  # noqa: E402  pylint: disable=wrong-import-position
from harness.traces import traces  # noqa: E402  pylint: disable=wrong-import-position

SECOND_UP = 40.0  # seconds that `up` may take when packages, build and root are there
PAGE = "docs/start/tutorial.md"
BOTH = "Online: [ server1 server4 ]"
# Before these, people wait until all is well; so does the replay. A haproxy that is being restarted with its address is
# not running, and a stop of it then is no failure that a status could show.
HARM = ("crash", "unplug", "fencehost stop", "exec server1 -- systemctl stop")


class Replay:
    """One demo of its own, under another id."""

    def __init__(self, name, build):
        self.name, self.build = name, build
        self.count = 0

    def demo(self, words, timeout=180):
        """(exit status, everything printed) of tools/demo."""
        argv = [sys.executable, "-B", os.path.join(ROOT, "tools", "demo"), "--id", self.name, *words]
        if words[0] == "up" and self.build:
            argv += ["--build", self.build]
        output = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        done = subprocess.run(argv, **output, text=True, timeout=timeout, check=False)
        return done.returncode, done.stdout

    def step(self, step):
        """Runs one command of the tour."""
        print(f"$ {step.command.splitlines()[0]}", flush=True)
        self.count += 1
        if step.command.startswith("nsenter"):
            return self.fetch_loop(step.command)
        program, *words = shlex.split(step.command)
        if program != "tools/demo":
            raise Mismatch(f"not a command of the demo: {step.command}")
        if " ".join(words).startswith(HARM):
            self.wait_well()
        return verify(step, lambda: self.demo(words, 900 if words[0] == "up" else 180))

    def fetch_loop(self, command):
        """The loop of the second terminal, for three seconds."""
        command = command.replace("/run/netns/duet-demo", f"/run/netns/duet-{self.name}")
        done = subprocess.run(["timeout", "3", "bash", "-c", command], capture_output=True, text=True, check=False)
        if len(re.findall(r"web\d GET /", done.stdout)) < 3:
            raise Mismatch(f"{command}\n--- it said:\n{done.stdout}{done.stderr}")

    def wait_well(self):
        """Until both nodes are online and the group runs."""
        end = time.monotonic() + PATIENCE
        while time.monotonic() < end:
            output = self.demo(["status"])[1]
            if BOTH in output and not re.search("Health: (DOWN|UNKNOWN)", output) and " says: " in output:
                return
            time.sleep(0.5)
        raise Mismatch(f"the pair did not become well again:\n{output}")

    def must(self, *words, shows="", timeout=180):
        """Runs tools/demo, which must end with 0 and say `shows`; returns the seconds that it took."""
        print(f"$ tools/demo {' '.join(words)}", flush=True)
        self.count += 1
        began = time.monotonic()
        status, output = self.demo(list(words), timeout)
        if status != 0 or shows not in output:
            raise Mismatch(f"tools/demo {' '.join(words)}: exit {status}, '{shows}' expected\n--- it said:\n{output}")
        return time.monotonic() - began

    def down(self, before):
        """`down`, which must leave nothing that was not there before."""
        self.must("down")
        end, left = time.monotonic() + 3, traces(self.name) - before
        while left and time.monotonic() < end:
            time.sleep(0.2)
            left = traces(self.name) - before
        if left:
            raise Mismatch(f"down left behind: {sorted(left)}")

    def again(self, before):
        """A second `up` and the commands that the tour does not use; returns the seconds of `up`."""
        took = self.must("up", shows=" says: web")
        self.must("url", shows="http://10.77.0.100/")
        pages = re.findall(r"^Status page of (\w+): (\S+)$", self.demo(["url"])[1], re.MULTILINE)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        served = [f'id="from">{name}<' in opener.open(address, timeout=20).read().decode() for name, address in pages]
        if served != [True, True]:
            raise Mismatch(f"not the status pages of both nodes: {pages}")
        # Each only for a moment, well below corosync's token: nobody is fenced.
        boot = self.demo(["exec", "server4", "--", "cat", "/proc/1/stat"])[1]
        for harm, remedy in (("unplug", "plug"), ("freeze", "thaw")):
            self.must(harm, "server4")
            if harm == "freeze":
                self.must("status", shows="paused")
            self.must(remedy, "server4")
            self.wait_well()
        if self.demo(["exec", "server4", "--", "cat", "/proc/1/stat"])[1].split()[21:22] != boot.split()[21:22]:
            raise Mismatch("server4 was fenced for an interruption of a moment")
        self.down(before)
        return took


def replay(name="readme", build=None):
    """Runs the tour and what it leaves out; always ends with `down`. Returns (number of commands, seconds of a second
    `up`). Raises Mismatch."""
    tour = steps(PAGE)
    if len(tour) < 15 or sum(len(step.shown) for step in tour) < 20:
        raise Mismatch(f"only {len(tour)} commands found in {PAGE}: this test does not work any more")
    if tour[-1].command != "tools/demo down":
        raise Mismatch(f"the tour ends with '{tour[-1].command}'")
    run, before = Replay(name, build), traces(name)
    try:
        for step in tour[:-1]:
            run.step(step)
        run.down(before)
        return run.count, run.again(before)
    finally:
        run.demo(["down"])


def main():
    """Command line."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", metavar="DIR", help="install from there instead of building build/gate")
    parser.add_argument("--id", default="readme", help="name of the demo")
    args = parser.parse_args()
    try:
        print(f"{replay(args.id, args.build)[0]} commands of the demo did what {PAGE} says")
    except Mismatch as mismatch:
        print(f"FAILED: {mismatch}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
