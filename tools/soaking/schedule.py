# SPDX-License-Identifier: Apache-2.0
"""Rounds of overlapping steps: drawn from a seed, printed as a line each, and read back."""

import itertools
import random
import re
from typing import Collection, Iterator, NamedTuple

from .judges import BOUNDS, OK_BEFORE_CUT, STATELESS_BOUND
from .kinds import COMMANDS, DRIFTS, FAULTS, HOST_FAULTS, KINDS, PASSING, ROUTINE

# Nodes are named by their database role when the round begins, so a round can be replayed without those before it.
ROLES = ("primary", "replica")
_NEED_THE_GROUP = ("kill-haproxy", "stop-haproxy", "delete-address", "restart-haproxy", "reload-haproxy")
_ON_BOTH = "on-both"
_STATELESS = "stateless"
_FAULTS_IN_A_TURN = 2  # of one arrangement
# None of these is a cleanup, or kills a start, which would end the retries.
_BESIDE_A_PASSING_CAUSE = ("kill-duetd", "kill-helpers", "hang-journal", "full-disk", "power-cut", "standby",
                           "switchover", "changes", "reloads", "daemon-reload", "upgrade")
_LOSSES = ("power-cut", "unplug", "pause")
_STEP = re.compile(r"(\d{1,4})(?:\+(\d{1,4}))?:([a-z-]+)@(primary|replica)")


class ScheduleError(ValueError):
    """The text is not a valid schedule."""


class Step(NamedTuple):
    """Begins `at` seconds into the round, and is undone `seconds` later."""
    at: int
    seconds: int
    kind: str
    role: str

    def __str__(self) -> str:
        return f"{self.at}{f'+{self.seconds}' if self.seconds else ''}:{self.kind}@{self.role}"


class Round(NamedTuple):
    """`web` is the node on which the haproxy group begins. With `on_both`, haproxy is a clone beside that group.
    With `stateless`, the group has requires=nothing."""
    web: str
    steps: tuple[Step, ...]
    on_both: bool = False
    stateless: bool = False

    def __str__(self) -> str:
        return " ".join([f"web={self.web}", *[_ON_BOTH] * self.on_both, *[_STATELESS] * self.stateless,
                         *map(str, self.steps)])


def draw(seed: int, two_hosts: bool = False) -> Iterator[Round]:
    """Yields endless rounds, in which the arrangements take turns. All faults occur before one repeats. Rounds in
    between test that a takeover works when the health is OK. Each turn begins with a passing cause and an incident
    that is hard to report, and a loss without fencing while the haproxy group is stateless."""
    dice = random.Random(seed)
    faults = FAULTS | HOST_FAULTS if two_hosts else FAULTS
    next_faults = _shuffled(faults, dice)
    causes = dice.sample(sorted(PASSING), len(PASSING))
    incidents = itertools.cycle(dice.sample(_INCIDENTS, len(_INCIDENTS)))
    own_dice = random.Random(f"{seed} {_STATELESS}")
    losses = _shuffled(["cut", "unplug", "host-power-cut" if two_hosts else "power-cut"], own_dice)
    # The number of causes is even, so on the way back each meets the other arrangement.
    for on_both, cause in zip(itertools.cycle(dice.sample([False, True], 2)), itertools.cycle(causes + causes[::-1])):
        yield _passing_round(cause, on_both, dice)
        yield next(incidents)(on_both, dice)
        yield _stateless_round(next(losses), on_both, own_dice)
        for fault in itertools.islice(next_faults, _FAULTS_IN_A_TURN):
            others = ROUTINE if dice.random() < 0.25 else faults | COMMANDS
            yield _fault_round(fault, others, on_both and not KINDS[fault].group_only, dice)
            if dice.random() < 0.25:
                yield _promise_round(on_both, dice)


def _shuffled(names: Collection[str], dice: random.Random) -> Iterator[str]:
    while True:
        yield from dice.sample(sorted(names), len(names))


def _possible(names: Collection[str], on_both: bool) -> list[str]:
    return [name for name in sorted(names) if not (on_both and KINDS[name].group_only)]


def _fault_round(fault: str, others: Collection[str], on_both: bool, dice: random.Random) -> Round:
    """A round of the fault and one of the other steps, in either order."""
    other = dice.choice([name for name in _possible(others, on_both) if not _conflict(name, fault)])
    first, second = sorted(dice.sample([fault, other], 2), key=lambda name: not KINDS[name].lasts)
    at = dice.randint(0, 6 if KINDS[first].lasts else 1)
    # Only a fault that outlasts the bound shows whether the service returns without its repair.
    beyond_bound = int(BOUNDS["web"] + KINDS[first].delay + KINDS[second].delay) + 5
    overlap = beyond_bound if dice.random() < 0.4 else dice.randint(1, 12)
    web, steps = dice.choice(ROLES), []
    for begin, name in ((0, first), (at, second)):
        seconds = at - begin + overlap + dice.randint(0, 3) if KINDS[name].lasts else 0
        steps.append(Step(begin, seconds, name, _role_for(name, web, dice)))
    return Round(web, tuple(steps), on_both)


def _role_for(kind: str, web: str, dice: random.Random) -> str:
    if kind in DRIFTS:
        return ROLES[1 - ROLES.index(web)]
    return web if kind in _NEED_THE_GROUP else dice.choice(ROLES)


def _promise_round(on_both: bool, dice: random.Random) -> Round:
    """A round in which one fault lasts throughout. Either the health warns of it, or the takeover must work."""
    web, at = dice.choice(ROLES), dice.randint(1, 15)
    kind = dice.choice([*_possible(DRIFTS, on_both), "lose-carrier", "hang-journal", "stop-helpers", "hang-dbus",
                        "full-run", "full-disk"])
    seconds = OK_BEFORE_CUT + int(BOUNDS["web"]) + 10
    fault = Step(0, at + seconds, kind, _role_for(kind, web, dice))
    return Round(web, (fault, Step(at, seconds, "promise", web)), on_both)


def _passing_round(cause: str, on_both: bool, dice: random.Random) -> Round:
    """The other step begins when the starts have had time to fail, and may outlast the cause."""
    web, at, other = dice.choice(ROLES), dice.randint(12, 16), dice.choice(_BESIDE_A_PASSING_CAUSE)
    beside = Step(at, dice.randint(5, 30) if KINDS[other].lasts else 0, other, dice.choice(ROLES))
    return Round(web, (Step(0, at + dice.randint(1, 25), cause, web), beside), on_both)


def _stateless_round(loss: str, on_both: bool, dice: random.Random) -> Round:
    """The node of the haproxy group is lost and cannot be fenced, and then returns. The database must wait for it."""
    web = dice.choice(ROLES)
    survivor, seconds = ROLES[1 - ROLES.index(web)], int(STATELESS_BOUND) + dice.randint(3, 12)
    steps = [Step(1, seconds, loss, web)]
    if loss not in HOST_FAULTS:  # the nodes have joined again before the fence daemon is back
        steps.insert(0, Step(0, seconds + 15, "kill-virtd", survivor))
    if dice.random() < 0.3:
        steps.append(Step(dice.randint(6, seconds), 0, "kill-duetd", survivor))
    return Round(web, tuple(steps), on_both, True)


def _healed_stall(on_both: bool, dice: random.Random) -> Round:
    """The node of the haproxy group stalls while it cannot be fenced, and recovers. Later it is lost and fenced."""
    web, stall = dice.choice(ROLES), dice.randint(6, 8)
    spared = stall + 12  # the nodes have joined again by then
    return Round(web, (Step(0, spared, "kill-virtd", ROLES[1 - ROLES.index(web)]), Step(1, stall, "pause", web),
                       Step(spared + dice.randint(5, 15), 12, dice.choice(_LOSSES), web)), on_both)


def _failed_takeover(on_both: bool, dice: random.Random) -> Round:
    """The primary is lost with the haproxy group. The other node takes the database over, but haproxy cannot start.
    An administrator keeps the primary off, or it would be back before a false "restored" could show."""
    end = dice.randint(20, 30)
    kill = [Step(1, 0, "kill-haproxy", "replica")] if on_both else []  # haproxy reads its file only when it starts
    loss = Step(3, end - 3, "power-cut", "primary"), Step(5, end - 5, "fence", "primary")
    return Round("primary", (Step(0, end, "break-config", "replica"), *kill, *loss), on_both)


def _promotion(on_both: bool, dice: random.Random) -> Round:
    """The primary is lost with the haproxy group, and the other node takes both services over."""
    return Round("primary", (Step(0, dice.randint(10, 20), dice.choice(_LOSSES), "primary"),), on_both)


_INCIDENTS = (_healed_stall, _failed_takeover, _promotion)


def _conflict(one: str, other: str) -> bool:
    """Two faults of one disk or daemon would prevent or undo each other. Two power cuts do not."""
    if one in HOST_FAULTS and other in HOST_FAULTS:
        return True
    subject = one.rpartition("-")[2]
    return subject == other.rpartition("-")[2] and subject != "cut"


def parse(text: str, two_hosts: bool = False) -> list[Round]:
    """Rounds are separated by newlines or semicolons; # begins a comment."""
    rounds = []
    for line in filter(str.strip, re.split(r"[;\n]", re.sub(r"#.*", "", text))):
        web, *steps = line.split()
        on_both, stateless = _ON_BOTH in steps, _STATELESS in steps
        steps = [word for word in steps if word not in (_ON_BOTH, _STATELESS)]
        if web not in [f"web={role}" for role in ROLES] or not steps:
            raise ScheduleError(f"'{line.strip()}' is no round: write web=primary or web=replica, then the steps")
        rounds.append(Round(web.removeprefix("web="), tuple(map(_parse_step, steps)), on_both, stateless))
        if stateless and any(step.kind == "secret" for step in rounds[-1].steps):
            raise ScheduleError(f"a stateless group has no resource with a secret; leave out {_STATELESS}")
    if not rounds:
        raise ScheduleError("the schedule has no round; an example: web=primary 0:kill-haproxy@primary")
    for step, on_both in ((step, one.on_both) for one in rounds for step in one.steps):
        if on_both and KINDS[step.kind].group_only:
            raise ScheduleError(f"'{step}' needs a node without haproxy; leave out {_ON_BOTH}")
        if step.kind in HOST_FAULTS and not two_hosts:
            raise ScheduleError(f"'{step}' needs a host for each node; add --two-hosts")
    return rounds


def _parse_step(word: str) -> Step:
    match = _STEP.fullmatch(word)
    if not match:
        raise ScheduleError(f"'{word}' is no step: write START[+SECONDS]:KIND@primary or @replica")
    step = Step(int(match[1]), int(match[2] or 0), match[3], match[4])
    if step.kind not in KINDS:
        raise ScheduleError(f"'{word}': unknown kind; choose one of {', '.join(KINDS)}")
    if KINDS[step.kind].lasts != (step.seconds > 0):
        right = step._replace(seconds=0 if step.seconds else 10)
        raise ScheduleError(f"'{word}': {step.kind} {'has no' if step.seconds else 'needs a'} duration; write {right}")
    return step
