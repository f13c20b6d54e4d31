# SPDX-License-Identifier: Apache-2.0
"""Causes a finding or a refusal, types the advice as it is printed, and checks that this ends it without harm."""

import dataclasses
import json
import re

from .runner import expect

_PROGRAMS = "duet|systemctl|journalctl|df|ls|ip|corosync-cfgtool"
_COMMAND = re.compile(rf"(?:^|[:;?] +|'|see )((?:{_PROGRAMS}) .*?)(?=$|[;,.] |'|  )", re.MULTILINE)
# These only show something, and their exit codes describe what they show.
_SHOWS = re.compile(r"duet (why|doctor|verify|simulate|(\w+ )?status)|systemctl status")
_WARNS = re.compile(r"restarts|stops|to stop it|moves|interrupts|fence")


@dataclasses.dataclass
class Case:
    """A step is a shell script, or a function of the cluster. "NODE# " or "both# " runs it elsewhere than server1."""
    code: str
    cause: object
    area: str = ""  # of doctor; empty: the finding is a reason of the health
    by_hand: object = ()  # what the advice asks for in words; it is done before the commands
    fill: dict = dataclasses.field(default_factory=dict)  # values for the words in capitals
    choose: object = None  # the numbers of the commands to type, if the advice offers alternatives
    undo: object = ()  # what a rollback does not restore
    asked: str = "server1"
    findings: int = 1  # how many the cause has with this code; the advice of each is followed


@dataclasses.dataclass
class Refusal:
    """`typed` is refused. After the advice, `then` succeeds; by default that is the same command."""
    typed: str
    then: str = ""
    cause: object = ()
    by_hand: object = ()
    fill: dict = dataclasses.field(default_factory=dict)
    choose: object = None
    undo: object = ()
    typo: str = ""  # the word that "did you mean" corrects


def run_steps(c, steps):
    """Runs one step or a list of them."""
    for step in steps if isinstance(steps, (list, tuple)) else [steps]:
        if callable(step):
            step(c)
            continue
        where, script = re.fullmatch(r"(?:(\w+)# )?(.*)", step, re.DOTALL).groups("server1")
        for node in c.nodes if where == "both" else [where]:
            c.sh(node, "set -e; " + script, timeout=120)


def _type(c, node, command):
    done = c.nodes[node].run(["sh", "-c", command], check=False, timeout=120)
    expect(done.returncode in (range(4) if _SHOWS.match(command) else [0]),
           f"{node}# {command}: exit {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


def _commands(c, advice, node):
    """[(node, command)] of the advice. `duet why` is run at once, and replaced by its own first command."""
    found = []
    for match in _COMMAND.finditer(advice):
        places = re.findall(r"(?:on|once|if) (both|the other node|server\d)(?::| [a-z ]+, run there)",
                            advice[advice.rfind("\n", 0, match.start(1)) + 1:match.start(1)])
        place = c.other(node) if places[-1:] == ["the other node"] else (places or [node])[-1]
        if match[1].startswith("duet why"):
            explanation = _type(c, place, match[1]).replace("duet why", "")
            found += _commands(c, explanation, place)[:1]
        else:
            found += [(name, match[1]) for name in (c.nodes if place == "both" else [place])]
    return list(dict.fromkeys(found))


def _follow(c, case, advice, node):
    commands = _commands(c, advice, node)
    if case.choose is not None:
        commands = [commands[number] for number in case.choose]
    print(f"      {advice!r} -> {commands}", flush=True)
    run_steps(c, case.by_hand)
    for place, command in commands:
        for word, value in case.fill.items():
            command = command.replace(word, value(c) if callable(value) else value)
        _type(c, place, command)


def _running(c):
    """The boots of the nodes and the runs of haproxy, seen from outside Duet."""
    boots = {(name, boot) for name, boot in c.boots().items() if boot}
    # A node that has just been fenced may not answer yet.
    runs = {(name, c.sh(name, "systemctl show -P MainPID haproxy", check=False)) for name, _ in boots}
    return boots, {run for run in runs if run[1] not in ("", "0")}


def _expect_no_harm(c, before, advice):
    boots, runs = _running(c)
    expect(before[0] <= boots or "fence" in advice, "the advice has had a node fenced without saying so")
    expect(before[1] <= runs or _WARNS.search(advice), "the advice has interrupted haproxy without saying so")


def _findings(c, case):
    if case.area:
        found = json.loads(c.duet(case.asked, f"doctor {case.area} --output-format=json", check=False).stdout)["checks"]
    elif status := c.try_status(case.asked):
        found = status["health"]["reasons"]
    else:
        return None
    return [finding for finding in found if finding["code"] == case.code]


def end_finding(c, case):
    """Doctor's commands are typed on the node in its first column, those of the health where it was asked."""
    expect(not _findings(c, case) or not case.cause, "it was there before its cause")
    run_steps(c, case.cause)
    found = c.wait(lambda: _findings(c, case), 40, "it is found", 0.3)[:case.findings]
    texts = [finding["fix" if case.area else "next"] or finding["text"] for finding in found]
    before = _running(c)
    for finding, advice in zip(found, texts):
        _follow(c, case, advice, case.area and finding["node"] or case.asked)
    c.wait(lambda: _findings(c, case) == [], 40, "the advice has ended it", 0.3)
    _expect_no_harm(c, before, "\n".join(texts))


def end_refusal(c, case):
    """The refusal changes nothing, and has a line "Fix:"."""
    run_steps(c, case.cause)
    before, config = _running(c), c.duet("server1", "config", check=False).stdout
    done = c.server1.run(["sh", "-c", case.typed], check=False, timeout=120)
    expect(done.returncode != 0 and "Fix:" in done.stderr, f"exit {done.returncode}\n{done.stdout}{done.stderr}")
    expect(c.duet("server1", "config", check=False).stdout == config, "the refusal has changed the configuration")
    advice = done.stderr.rpartition("Fix:")[2].strip()
    _follow(c, case, advice, "server1")
    then = case.then or case.typed
    if case.typo:
        meant = re.search(r"did you mean '([^']+)'", advice)
        expect(meant, f"no correction: {advice}")
        then = then.replace(case.typo, meant[1])
    run_steps(c, then)
    _expect_no_harm(c, before, advice)
