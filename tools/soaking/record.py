# SPDX-License-Identifier: Apache-2.0
"""What was done and seen in one round. Times are seconds since the record began."""

from dataclasses import dataclass, field
from typing import NamedTuple, Sequence


class Span(NamedTuple):
    """A stretch of time."""
    begin: float
    end: float


class Applied(NamedTuple):
    """A step as it took place; it ends when it has been undone."""
    kind: str
    node: str
    begin: float
    end: float


class Answer(NamedTuple):
    """The result of a command in a node. `status` is None if the command timed out."""
    node: str
    command: str
    begin: float
    end: float
    status: int | None
    text: str


class Event(NamedTuple):
    """Something that happened to a node."""
    node: str
    at: float


class Reported(NamedTuple):
    """An outage as Duet tells it. `up` is None while the service has not been restored."""
    service: str  # Duet's name
    down: float
    up: float | None


class Account(NamedTuple):
    """The outages that a node told of when it was asked."""
    node: str
    begin: float
    end: float
    outages: list[Reported]
    undecided: Sequence[Reported] = ()  # those of which it does not know whether they have ended


@dataclass
class Record:
    """The only input of the judges."""
    steps: list[Applied] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)  # steps that could not be applied, with the reason
    outages: dict[str, list[Span]] = field(default_factory=dict)  # by service: first to last failed request
    gaps: dict[str, list[Span]] = field(default_factory=dict)  # the same, between the successful requests around it
    accounts: list[Account] = field(default_factory=list)  # during outages, and before and after the repair
    doubles: dict[str, list[Span]] = field(default_factory=dict)  # by what was active on both nodes
    health: list[Answer] = field(default_factory=list)
    commands: list[Answer] = field(default_factory=list)
    fenced: list[Event] = field(default_factory=list)  # the host powered off a running node
    went_down: list[Event] = field(default_factory=list)  # for any reason
    broken_promises: list[Event] = field(default_factory=list)  # power cuts at OK after which the peer did not serve
    failed_starts: list[Event] = field(default_factory=list)  # when a passing cause was seen to work on a node
    homes: dict[str, str] = field(default_factory=dict)  # by service: its node when the round began
    stalls: list[Span] = field(default_factory=list)  # of the machine that runs the soak
    acknowledged: list[int] = field(default_factory=list)  # rows, since the pair was built
    stored: list[int] | None = None  # None if no primary answered at the end
    stateless: bool = False  # the haproxy group has requires=nothing
    unrecovered: str = ""  # why the pair did not become healthy again
