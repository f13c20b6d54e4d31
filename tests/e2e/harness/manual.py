# SPDX-License-Identifier: Apache-2.0
"""Reads the commands of a page of the manual with the output that it shows, and types them on the lab's machines.

A page has commands in two forms. A `console` block has lines such as `server1# duet status`, each followed by its
output; Page types these. An indented command has its output in the next `text` block; tests/docs/readme_replay.py types
those of the tutorial. In the output, `...` stands for what the page leaves out."""

import dataclasses
import re
import shlex
import time
from pathlib import Path

from lab import fencehost, timing
from lab.build import ROOT

PATIENCE = 45  # seconds until an output must be there: corosync's token, a fencing, a boot
_PROMPT = re.compile(r"(server[14]|both|host|hv[14])# (.*)")
_CODE = r"\b[0-9A-Z]{4}(?:-[0-9A-Z]{4}){6}\b"
_PROGRESS = re.compile(r"[\w-]+: (starting|stopping|promoting|demoting) on \w+$")
# These change nothing, so they are repeated until they show what the page does. Their exit code is a verdict.
_QUERY = re.compile(r"\bcurl |demo status|duet (status|why|events|doctor|diff|simulate|stonith (history|status))\b")
# The lab installs the packages and starts the host's daemon itself.
_OF_THE_LAB = ("apt install ", "systemctl enable --now duet-virtd")


class Mismatch(AssertionError):
    """A page promises what does not happen."""


@dataclasses.dataclass
class Step:
    machine: str  # of the prompt; empty for an indented command
    command: str
    shown: list = dataclasses.field(default_factory=list)


def steps(page):
    """The steps of a page, whose path is relative to the checkout."""
    found, block, indent = [], None, 0
    for line in Path(ROOT, page).read_text(encoding="utf-8").splitlines():
        if line.lstrip().startswith("```"):
            block, indent = line.strip("` ") if block is None else None, line.index("`")
        elif block == "console" and (typed := _PROMPT.fullmatch(line[indent:])):
            found.append(Step(*typed.groups()))
        elif block == "console" and found[-1].command.endswith("\\"):
            found[-1].command = found[-1].command[:-1] + line.strip()
        elif block == "console" or (block == "text" and found and not found[-1].machine):
            found[-1].shown += [line[indent:]] if line.strip(" .") else []
        elif block is None and re.match(r" {4}\S", line):
            found.append(Step("", line.strip()))
        elif block is None and line.startswith(" " * 5) and found and not found[-1].machine:
            found[-1].command += "\n" + line.strip()
    return found


def command(page, words):
    """The first command of a page that has these words."""
    return next(step.command for step in steps(page) if words in step.command)


def _plain(line):
    """A line without what differs from run to run."""
    line = re.sub(r"\d{4}-\d\d-\d\dT[\d:+.Z]+", "TIME", line)
    line = re.sub(_CODE + r"|SHA256:\S+", "CODE", line)
    line = re.sub(r"\(commit \d+\)|(?<![\d.])\b\d+(\.\d+)?(ms|s|min)?\b(?!\.\d)", "N", line)
    line = re.sub(r"web\d", "web", line)
    line = re.sub(r"[.#]{40}", "BAR", line)  # of a crash test's picture
    line = re.sub(r"drills/\S+", "drills/FILE", line)
    line = re.sub(r" via '.*' on server\d", " via CHANGE", line)  # what was last depends on where haproxy began
    return re.sub(r"\s+", " ", line).strip()


def missing(shown, output):
    """Lines of the page that the output does not have. Of a change's progress, a quick step may not be seen."""
    said = "\n".join(map(_plain, output.splitlines()))
    absent = [line for line in shown if not re.search(
        "(?m)^" + ".*".join(re.escape(part.strip()) for part in _plain(line).split("...")) + "$", said)]
    progress = [line for line in shown if _PROGRESS.match(line)]
    return [line for line in absent if line not in progress or set(progress) <= set(absent)]


def verify(step, run):
    """Calls run(), which returns an exit code and the output, and compares those with the page. Returns the output."""
    is_query = bool(_QUERY.search(step.command))
    refused = any(line.startswith("Error:") for line in step.shown)
    end, closest = time.monotonic() + timing.timeout(PATIENCE), None
    while True:
        status, output = run()
        absent = missing(step.shown, output)
        if closest is None or len(absent) < len(closest[0]):
            closest = absent, output
        if not absent and ((status != 0) == refused or (is_query and step.shown)):
            return output
        if not is_query or time.monotonic() > end:
            wanted = "".join(f"\n  the page shows, but it did not say: {line}" for line in closest[0])
            raise Mismatch(f"{step.command}: exit {status}{wanted}\n--- what came closest:\n{closest[1]}")
        time.sleep(0.3)


class Page:
    """The console blocks of one page. A `with` block fails unless it has played all of them.

    `values` maps text of the page, such as the address of a device, to what the lab has in its place."""

    def __init__(self, c, page, values=None):
        self.c, self.page, self.values = c, page, dict(values or {})
        self.left = [step for step in steps(page) if step.machine]
        self.offers = []  # (a command that a node has printed for a host, whether that host is new)
        if not self.left:
            raise Mismatch(f"{page} has no commands: this test does not work any more")

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        if kind is None and self.left:
            raise Mismatch(f"{self.page}: nothing has typed {self.left[0].command}")

    def play(self, before=None):
        """Types the remaining commands, or those before the next one that has the words `before`."""
        if before and not any(before in step.command for step in self.left):
            raise Mismatch(f"{self.page} has no further command with '{before}'")
        while self.left and not (before and before in self.left[0].command):
            self.step()

    def step(self, reboots=False):
        """Types one command, and returns its output. `reboots`: its machine goes down before the command ends."""
        step = self.left.pop(0)
        print(f"{step.machine}# {step.command}", flush=True)
        if step.command.startswith(_OF_THE_LAB):
            return ""

        def run(machine):
            status, said = (self._on_node if machine in self.c.nodes else self._on_host)(machine, step.command)
            return 0 if reboots else status, said

        for machine in self.c.nodes if step.machine == "both" else [step.machine]:
            output = verify(step, lambda machine=machine: run(machine))
        if step.command == "duet token":
            self.values["CODE"] = re.search(_CODE, output)[0]
        if step.command.startswith("duet stonith key "):
            self.offers += [(line, "distribute" in step.command)
                            for line in re.findall(r"(?m)^duet-virtd setup [^#\n]*", output)]
        return output

    def _on_node(self, name, line):
        for text, value in self.values.items():
            line = line.replace(text, value)
        done = self.c.nodes[name].run(["sh", "-c", f"exec 2>&1; cd /root; {line}"], timeout=400, check=False)
        return done.returncode, done.stdout

    def _on_host(self, name, line):
        """The host's only command is the one that a node has printed, with the real code."""
        offered, is_new = self.offers.pop(0)
        if missing([line], offered):
            raise Mismatch(f"{line} is not what the node has printed: {offered}")
        settings = self.c.lab.settings if name == "host" else self.c.lab.hosts()[name].settings
        done = fencehost.set_up(settings, self.c.journal, shlex.split(offered)[1:], is_new)
        return done.returncode, done.stdout + done.stderr


def first_cluster(c):
    """Turns two machines into the pair of the README, with hagroup on server1."""
    Page(c, "README.md").play(before="duet status")
    c.wait_served("server1")
    c.wait_settled()
