# SPDX-License-Identifier: Apache-2.0
"""Scenarios in words that do not depend on a cluster manager. stage.py plays them."""

from dataclasses import dataclass, field, replace

# Faults happen on FIRST, so only that node is ever fenced; commands are given on SECOND.
FIRST, SECOND = "server1", "server4"


class Statement:
    """A piece of configuration, or something that is done to the pair."""

    names = ("id",)  # the fields that name resources

    def within(self, prefix):
        """A copy with `prefix` before each resource name, so that scenarios can run side by side."""
        return replace(self, **{name: prefix + getattr(self, name) for name in self.names})

    def key(self):
        """A later statement with the same key replaces this one. For configuration, this is its id."""
        return "-".join([type(self).__name__.lower(), *(getattr(self, name) for name in self.names)])


@dataclass(frozen=True)
class Resource(Statement):
    """A resource of agents/Actor. `operations`: (action, {option: value}) each."""
    id: str
    meta: dict = field(default_factory=dict)
    operations: tuple = ()


@dataclass(frozen=True)
class Group(Statement):
    """A group, with its members in the order of their starts."""
    id: str
    members: tuple
    meta: dict = field(default_factory=dict)

    def within(self, prefix):
        return replace(self, id=prefix + self.id, members=tuple(prefix + member for member in self.members))


@dataclass(frozen=True)
class Location(Statement):
    """A location constraint."""
    id: str
    node: str
    score: str = "100"

    def key(self):
        return f"{super().key()}-{self.node}"


@dataclass(frozen=True)
class Colocation(Statement):
    """A colocation of `id` with `other`."""
    id: str
    other: str
    score: str = "INFINITY"
    names = ("id", "other")


@dataclass(frozen=True)
class Order(Statement):
    """An ordering constraint: `first_action` of `first` precedes `then_action` of `then`."""
    first_action: str
    first: str
    then_action: str
    then: str
    kind: str = "Mandatory"
    symmetrical: bool = True
    names = ("first", "then")


@dataclass(frozen=True)
class Move(Statement):
    """The administrator moves a resource or group."""
    id: str
    node: str


@dataclass(frozen=True)
class Fault(Statement):
    """On FIRST, the action exits with `code`, after doing its work if `works` is set. A reboot ends every fault."""
    id: str
    action: str
    code: int
    works: bool = False

    def key(self):
        return f"{super().key()}-{self.action}"


@dataclass(frozen=True)
class StartedByHand(Statement):
    """The service runs on a node without the cluster having started it."""
    id: str
    node: str = FIRST

    def key(self):
        return f"{super().key()}-{self.node}"


@dataclass(frozen=True)
class AgentBroken(Statement):
    """The agent cannot be executed on FIRST, until it reboots."""
    names = ()


@dataclass(frozen=True)
class Scenario:
    """Once the pair has come to rest with `given`, all of `then` happens at once."""
    name: str
    given: list
    then: list
